---
galaxy_info:
  role_name: signet_agent
  author: Signet developers
  description: Installs, joins, configures and upgrades the Signet agent
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
