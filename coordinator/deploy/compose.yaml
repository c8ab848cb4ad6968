# A coordinator, and an agent that joins it by itself: docs/fleets.md, Containers. Keys, runs and models are in
# the volumes `coordinator` and `agent`; the data are train.csv and test.csv in the folder of this file.
name: signet

x-locked: &locked
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  coordinator:
    <<: *locked
    image: localhost/signet-coordinator
    hostname: coordinator  # Home Assistant identifies the devices by it
    command: serve --config /etc/signet/coordinator.toml --progress none
    volumes:
      - coordinator:/var/lib/signet-coordinator
      - .:/var/lib/signet-coordinator/data:ro
    ports:
      - "7300:7300"  # boards join and vote here
      # - "127.0.0.1:7380:7380"  # the page: the link of `signet page`, with localhost as its address
    stop_grace_period: 60s
    restart: unless-stopped

  # Makes the agent's join token, once.
  token:
    <<: *locked
    image: localhost/signet-coordinator
    entrypoint: [sh, -c]
    command:
      - |
        trap exit TERM
        umask 077
        until test -s /join/token || signet token --address tcp://coordinator:7300 --name agent >/join/token
        do sleep 1; done
    volumes: ["coordinator:/var/lib/signet-coordinator", "join:/join"]

  agent:
    <<: *locked
    image: localhost/signet-agent
    entrypoint: [sh, -c]
    command:
      - |
        trap exit TERM
        until test -s /join/token; do sleep 1; done
        until test -s agent.toml || signet-agent join - --data data </join/token; do sleep 1; done
        exec signet-agent serve --config agent.toml
    volumes:
      - agent:/var/lib/signet-agent
      - .:/var/lib/signet-agent/data:ro
      - join:/join:ro
    restart: unless-stopped

volumes: {coordinator: {}, agent: {}, join: {}}
