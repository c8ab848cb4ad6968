---
- name: Check that there is a token
  ansible.builtin.assert:
    that: signet_agent_token | length > 0
    fail_msg: This board has not joined a fleet, or has no key; set signet_agent_token to the output of `signet token --uses N`
    quiet: true

# A refused attempt leaves a new key. Without this line, the next run still knows that the board has to join.
- name: Forget an earlier enrolment
  ansible.builtin.lineinfile:
    path: /etc/signet/agent.toml
    regexp: '^server_key *= *"[^"]'
    state: absent

# The service starts later, when agent.toml has all settings.
- name: Enrol the board
  ansible.builtin.command:
    argv: >-
      {{ ['signet-agent', 'join', '-', '--no-start', '--timeout-s', signet_agent_join_timeout_s | string]
         + (['--name', signet_agent_name] if signet_agent_name else []) }}
    stdin: "{{ signet_agent_token }}"
  register: signet_agent_join
  changed_when: signet_agent_join.rc == 0
  failed_when: false
  no_log: true
  notify: Restart the agent

# no_log would hide the reason, which never contains the token.
- name: Report why the board could not join
  ansible.builtin.fail:
    msg: "{{ signet_agent_join.stderr_lines | default([], true) | last | default('signet-agent join could not be run') }}"
  when: not ansible_check_mode and signet_agent_join.rc | default(1) != 0

- name: Read the coordinator's key and address
  ansible.builtin.import_tasks: identity.yml
