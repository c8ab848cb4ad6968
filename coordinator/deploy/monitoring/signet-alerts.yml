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
          description: "Check its machine, and run systemctl status signet-serve."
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
      # A board that tries again may change between the two states.
      - alert: SignetModelNotTaken
        expr: |
          max without (state) (signet_board_model_state{state=~"pending|failed"})
          and on (job, instance, board) max_over_time(signet_board_connected[5m]) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Board {{ $labels.board }} has not taken the offered model of {{ $labels.training }} for an hour"
          description: "signet models shows why. The board keeps the model that it has."
      - alert: SignetRunNotGood
        expr: signet_job_last_run_good == 0
        labels: { severity: warning }
        annotations:
          summary: "The last run of {{ $labels.training }} has failed, or its model is useless or withheld"
          description: "signet status shows why, and whether to act. The boards keep their models."
      # The board declined a model two weeks ago, has taken none since, and still declines. Unlike `for`, this survives
      # restarts, and the moments in which the board checks the next model.
      - alert: SignetModelsDeclined
        expr: |
          max without (state) (max_over_time(signet_board_model_state{state="declined"}[1h])
            and max_over_time(signet_board_model_state{state="declined"}[6h] offset 14d))
          unless time() - signet_board_model_since_timestamp_seconds < 14 * 86400
        labels: { severity: warning }
        annotations:
          summary: "Board {{ $labels.board }} has declined the new models of {{ $labels.training }} for two weeks"
          description: "signet models shows why. Check its data, or use signet deploy RUN {{ $labels.board }} --force."
      - alert: SignetUnansweredAlarm
        expr: signet_board_unanswered_alarms > 0
        labels: { severity: warning }
        annotations:
          summary: "Board {{ $labels.board }} has an unanswered alarm of {{ $labels.class }} in the job {{ $labels.training }}"
          description: "signet alarms lists the alarms, with the commands that confirm or dismiss them."
      - alert: SignetJobNeedsAttention
        expr: signet_job_healthy == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The job {{ $labels.training }} has needed attention for an hour"
          description: "The first lines of signet status name the cause and the remedy."
      # Only for a job that had good runs on six of the last 30 days, such as one with a nightly timer.
      - alert: SignetRetrainingStopped
        expr: |
          time() - signet_job_last_good_run_timestamp_seconds > 3 * 86400
          and changes(last_over_time(signet_job_last_good_run_timestamp_seconds[1d])[30d:1d]) >= 6
        labels: { severity: warning }
        annotations:
          summary: "The job {{ $labels.training }} has had no good run for three days"
          description: "Check its timer with systemctl list-timers, and its runs with signet runs."
