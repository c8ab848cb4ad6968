---
# `signet-agent join` writes these two lines, and the template keeps them.
- name: Read agent.toml
  ansible.builtin.command:
    argv: [grep, -sE, "^(coordinator|server_key) *=", /etc/signet/agent.toml]
  register: signet_agent_identity
  changed_when: false
  failed_when: false
  check_mode: false

# Without this key, the board would accept jobs without privacy again.
- name: Look for a privacy budget
  ansible.builtin.command:
    argv: [grep, -qsE, "^[^#]*epsilon_max *=", /etc/signet/agent.toml]
  register: signet_agent_budget
  changed_when: false
  failed_when: false
  check_mode: false

- name: Refuse to remove privacy.epsilon_max
  ansible.builtin.fail:
    msg: agent.toml has privacy.epsilon_max; add it to signet_agent_config, or delete its line on the board
  when: signet_agent_budget.rc == 0 and signet_agent_settings.privacy.epsilon_max is not defined
