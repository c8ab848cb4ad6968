---
# `signet-agent join` writes these two lines, and the template keeps them.
- name: Read agent.toml
  ansible.builtin.command:
    argv: [grep, -sE, "^(coordinator|server_key) *=", /etc/signet/agent.toml]
  register: signet_agent_identity
  changed_when: false
  failed_when: false
  check_mode: false
