---
# docs/fleets.md describes this role.

# URL of the APT repository of `./dev cross ARCH --repository DIR`, as the boards reach it. Required.
signet_agent_repository: ""
# Its public key, a file on the machine that runs Ansible.
signet_agent_repository_key: signet.asc
# Version of the package; "" is the newest one.
signet_agent_version: ""

# The output of `signet token --uses N`. Only boards without a key need it.
signet_agent_token: ""
# Name with which a board joins; "" is its host name, with a number if that is taken.
signet_agent_name: "{{ inventory_hostname }}"
# Seconds to wait for the coordinator when joining.
signet_agent_join_timeout_s: 120

# Any keys of agent.toml, such as {data: {keep: 90 days}}. Paths must be absolute.
signet_agent_config: {}
