---
- name: Check that the repository is set
  ansible.builtin.assert:
    that: signet_agent_repository | length > 0
    fail_msg: signet_agent_repository is not set; give the URL of the packages, such as http://laptop.local:8000
    quiet: true

- name: Copy the repository's key
  ansible.builtin.copy:
    src: "{{ signet_agent_repository_key }}"
    dest: /etc/apt/keyrings/signet.asc
    mode: "0644"

- name: Add the repository
  ansible.builtin.copy:
    content: |
      deb [signed-by=/etc/apt/keyrings/signet.asc] {{ signet_agent_repository }} stable main
    dest: /etc/apt/sources.list.d/signet.list
    mode: "0644"
  register: signet_agent_source

- name: Update the lists of packages
  ansible.builtin.apt:
    update_cache: true
  changed_when: false

# The package restarts an agent that is running.
- name: Install signet-agent
  ansible.builtin.apt:
    name: signet-agent{{ '=' ~ signet_agent_version if signet_agent_version else '' }}
    state: "{{ 'present' if signet_agent_version else 'latest' }}"
    allow_downgrade: "{{ signet_agent_version | string | length > 0 }}"
  # With --check, apt does not know a new repository.
  when: not (ansible_check_mode and signet_agent_source is changed)
