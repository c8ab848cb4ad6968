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
          description: "Look at its machine, and at systemctl status signet-coordinator."
      - alert: SignetBoardSilent
        expr: signet_board_up == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Board {{ $labels.board }} is silent, or has failed"
          description: "signet agents says why; the training goes on without it while the quorum is there."
      - alert: SignetReplicaDiffers
        expr: increase(signet_board_replicas_replaced_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The replica of board {{ $labels.board }} differed and was replaced"
          description: "Once is harmless. Where it happens again the board's memory or power supply is at fault."
      - alert: SignetQuorumMissing
        expr: signet_boards_ready < signet_quorum and on (job, instance) signet_state{state="collecting"} == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The training waits: fewer boards than its quorum can vote"
          description: "Ready boards: {{ $value }}. signet agents says what the others do."
      - alert: SignetNoProgress
        expr: |
          increase(signet_rounds_total[15m]) == 0 and on (job, instance) signet_state{state="collecting"} == 1
          unless on (job, instance) (signet_boards_paused > 0 and signet_boards_ready - signet_boards_paused < signet_quorum)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No round was done for 15 minutes"
          description: "signet status says what the run waits for."
