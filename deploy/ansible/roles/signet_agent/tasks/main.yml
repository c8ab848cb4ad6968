---
- name: Install or upgrade the package
  ansible.builtin.import_tasks: install.yml

- name: Read the coordinator's key and address
  ansible.builtin.import_tasks: identity.yml

- name: Look for the board's key
  ansible.builtin.command:
    argv: [test, -e, /etc/signet/agent.key, -o, -e, "{{ signet_agent_settings.key_file }}"]
  register: signet_agent_key
  changed_when: false
  failed_when: false
  check_mode: false

- name: Join the fleet
  ansible.builtin.include_tasks: join.yml
  when: signet_agent_key.rc != 0 or signet_agent_identity.stdout is not search('server_key *= *"[^"]')

- name: Create the default folder for data
  ansible.builtin.command:
    cmd: install -d -o signet-agent -g signet-agent {{ signet_agent_default_data }}
    creates: "{{ signet_agent_default_data }}"
  when: signet_agent_settings.data.path == signet_agent_default_data

- name: Write agent.toml
  ansible.builtin.template:
    src: agent.toml.j2
    dest: /etc/signet/agent.toml
    owner: root
    group: root
    mode: "0644"
    backup: true
    validate: /usr/bin/signet-agent run --check --config %s
  notify: Restart the agent

- name: Apply a changed configuration
  ansible.builtin.meta: flush_handlers

- name: Run the agent, also after a reboot
  ansible.builtin.systemd:
    name: signet-agent
    enabled: true
    state: started
  # With --check, a new board has no such service.
  when: not (ansible_check_mode and signet_agent_source is changed)
