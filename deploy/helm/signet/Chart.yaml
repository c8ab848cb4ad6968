apiVersion: v2
name: signet
description: Federated training by sign votes, with a coordinator and an agent on each node
type: application
# In build/images/signet-chart.tgz, `./dev image` replaces both with the version of the images.
version: 1.0.0
appVersion: latest
kubeVersion: ">=1.25.0-0"
