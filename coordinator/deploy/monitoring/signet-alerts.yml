# Alerts for Prometheus on the metrics of signet-coordinator: rule_files in prometheus.yml.
groups:
  - name: signet
    rules:
      # `signet-coordinator run` exits after the last round, often between two scrapes.
      - alert: SignetCoordinatorDown
        expr: |
          up == 0 and on (job, instance) last_over_time(signet_state{state="ended"}[7d]) == 0
          unless on (job, instance) last_over_time(signet_state{state="ending"}[7d]) == 1
          unless on (job, instance) (last_over_time(signet_remaining_seconds[7d]) < 120
            and on (job, instance) last_over_time(signet_state{state="collecting"}[7d]) == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The coordinator does not answer"
          description: "Check its machine, and run systemctl status signet-coordinator."
      - alert: SignetBoardSilent
        expr: signet_board_up == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Board {{ $labels.board }} is silent, or has failed"
          description: "signet agents shows why. Training continues without it as long as there is a quorum."
      - alert: SignetReplicaDiffers
        expr: increase(signet_board_replicas_replaced_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The replica of board {{ $labels.board }} differed and was replaced"
          description: "Once is harmless. If it happens again, check the board's memory and power supply."
      - alert: SignetQuorumMissing
        expr: signet_boards_ready < signet_quorum and on (job, instance) signet_state{state="collecting"} == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Training is stalled: too few boards for a quorum"
          description: "Ready boards: {{ $value }}. signet agents shows the state of the others."
      - alert: SignetNoProgress
        expr: |
          increase(signet_rounds_total[15m]) == 0 and on (job, instance) signet_state{state="collecting"} == 1
          unless on (job, instance) (signet_boards_paused > 0 and signet_boards_ready - signet_boards_paused < signet_quorum)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No round was done for 15 minutes"
          description: "signet status shows what the run is waiting for."
