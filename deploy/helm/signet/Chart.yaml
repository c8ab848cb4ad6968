apiVersion: v2
name: signet
description: Federated training by sign votes, with a coordinator and an agent on each node
type: application
version: 1.0.0
kubeVersion: ">=1.25.0-0"
