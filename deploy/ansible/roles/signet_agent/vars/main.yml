---
signet_agent_default_data: /var/lib/signet-agent/data
signet_agent_settings: >-
  {{ {'key_file': '/etc/signet/agent.key', 'data': {'path': signet_agent_default_data}}
     | combine(signet_agent_config, recursive=true) }}
