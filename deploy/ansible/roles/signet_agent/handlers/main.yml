---
- name: Restart the agent
  ansible.builtin.systemd:
    name: signet-agent
    state: restarted
  when: not ansible_check_mode
