# promtool test rules: each alert comes when it should, and not before.
rule_files: [signet-alerts.yml]
evaluation_interval: 1m
tests:
  - name: a board that is silent for five minutes, and one that is back after three
    interval: 1m
    input_series:
      - { series: 'signet_board_up{board="cellar"}', values: "1 1 0x20" }
      - { series: 'signet_board_up{board="attic"}', values: "1 1 0 0 0 1x20" }
    alert_rule_test:
      - { eval_time: 6m, alertname: SignetBoardSilent }
      - eval_time: 8m
        alertname: SignetBoardSilent
        exp_alerts:
          - exp_labels: { severity: warning, board: cellar }
            exp_annotations:
              summary: "Board cellar is silent, or has failed"
              description: "signet agents shows why. Training continues without it as long as there is a quorum."
  - name: a replica that was replaced
    interval: 1m
    input_series:
      - { series: 'signet_board_replicas_replaced_total{board="cellar"}', values: "0x5 1x40" }
      - { series: 'signet_board_replicas_replaced_total{board="attic"}', values: "0x45" }
    alert_rule_test:
      - { eval_time: 4m, alertname: SignetReplicaDiffers }
      - eval_time: 8m
        alertname: SignetReplicaDiffers
        exp_alerts:
          - exp_labels: { severity: warning, board: cellar }
            exp_annotations:
              summary: "The replica of board cellar differed and was replaced"
              description: "Once is harmless. If it happens again, check the board's memory and power supply."
      - { eval_time: 30m, alertname: SignetReplicaDiffers }
  - name: a quorum that is missing while a round is open
    interval: 1m
    input_series:
      - { series: 'signet_boards_ready{job="signet", instance="a"}', values: "3x5 1x20" }
      - { series: 'signet_quorum{job="signet", instance="a"}', values: "2x25" }
      - { series: 'signet_state{job="signet", instance="a", state="collecting"}', values: "1x25" }
      - { series: 'signet_boards_ready{job="signet", instance="b"}', values: "0x25" }
      - { series: 'signet_quorum{job="signet", instance="b"}', values: "2x25" }
      - { series: 'signet_state{job="signet", instance="b", state="collecting"}', values: "0x25" }
    alert_rule_test:
      - { eval_time: 10m, alertname: SignetQuorumMissing }
      - eval_time: 12m
        alertname: SignetQuorumMissing
        exp_alerts:
          - exp_labels: { severity: critical, job: signet, instance: a }
            exp_annotations:
              summary: "Training is stalled: too few boards for a quorum"
              description: "Ready boards: 1. signet agents shows the state of the others."
  - name: a run without progress, and one that has ended
    interval: 1m
    input_series:
      - { series: 'signet_rounds_total{job="signet", instance="a"}', values: "0+10x10 100x40" }
      - { series: 'signet_state{job="signet", instance="a", state="collecting"}', values: "1x50" }
      - { series: 'signet_rounds_total{job="signet", instance="b"}', values: "100x50" }
      - { series: 'signet_state{job="signet", instance="b", state="collecting"}', values: "0x50" }
    alert_rule_test:
      - { eval_time: 24m, alertname: SignetNoProgress }
      - eval_time: 35m
        alertname: SignetNoProgress
        exp_alerts:
          - exp_labels: { severity: critical, job: signet, instance: a }
            exp_annotations:
              summary: "No round was done for 15 minutes"
              description: "signet status shows what the run is waiting for."
  - name: a planned pause of the quorum, and a pause that does not explain the wait
    interval: 1m
    input_series:
      - { series: 'signet_rounds_total{job="signet", instance="a"}', values: "100x40" }
      - { series: 'signet_state{job="signet", instance="a", state="collecting"}', values: "1x40" }
      - { series: 'signet_boards_ready{job="signet", instance="a"}', values: "3x40" }
      - { series: 'signet_quorum{job="signet", instance="a"}', values: "2x40" }
      - { series: 'signet_boards_paused{job="signet", instance="a"}', values: "1x40" }
      - { series: 'signet_rounds_total{job="signet", instance="b"}', values: "100x40" }
      - { series: 'signet_state{job="signet", instance="b", state="collecting"}', values: "1x40" }
      - { series: 'signet_boards_ready{job="signet", instance="b"}', values: "3x40" }
      - { series: 'signet_quorum{job="signet", instance="b"}', values: "2x40" }
      - { series: 'signet_boards_paused{job="signet", instance="b"}', values: "2x40" }
    alert_rule_test:
      - eval_time: 35m
        alertname: SignetNoProgress
        exp_alerts:
          - exp_labels: { severity: critical, job: signet, instance: a }
            exp_annotations:
              summary: "No round was done for 15 minutes"
              description: "signet status shows what the run is waiting for."
  - name: a coordinator that dies (a), that ends its run (b, c), and another program (d)
    interval: 1m
    input_series:
      - { series: 'up{job="signet", instance="a"}', values: "1x9 0x30" }
      - { series: 'up{job="signet", instance="b"}', values: "1x9 0x30" }
      - { series: 'up{job="signet", instance="c"}', values: "1x9 0x30" }
      - { series: 'up{job="signet", instance="d"}', values: "1x9 0x30" }
      - { series: 'signet_state{job="signet", instance="a", state="ended"}', values: "0x9 stale" }
      - { series: 'signet_state{job="signet", instance="b", state="ended"}', values: "0x8 1 stale" }
      - { series: 'signet_state{job="signet", instance="c", state="ended"}', values: "0x9 stale" }
      - { series: 'signet_state{job="signet", instance="a", state="collecting"}', values: "1x9 stale" }
      - { series: 'signet_remaining_seconds{job="signet", instance="a"}', values: "3600-60x9 stale" }
      - { series: 'signet_state{job="signet", instance="c", state="collecting"}', values: "1x9 stale" }
      - { series: 'signet_remaining_seconds{job="signet", instance="c"}', values: "560-60x9 stale" }
    alert_rule_test:
      - { eval_time: 14m, alertname: SignetCoordinatorDown }
      - eval_time: 30m
        alertname: SignetCoordinatorDown
        exp_alerts:
          - exp_labels: { severity: critical, job: signet, instance: a }
            exp_annotations:
              summary: "The coordinator does not answer"
              description: "Check its machine, and run systemctl status signet-serve."
  - name: a model that stays untaken (cellar), is taken late (attic), or is for a board that is away (shed) or older (barn)
    interval: 1m
    input_series:
      - { series: 'signet_board_model_state{board="cellar", training="room", state="pending"}', values: "1x20 stale" }
      - { series: 'signet_board_model_state{board="cellar", training="room", state="failed"}', values: "_x21 1x60" }
      - { series: 'signet_board_connected{board="cellar"}', values: "1x30 0 0 1x50" }
      - { series: 'signet_board_model_state{board="attic", training="room", state="pending"}', values: "1x50 stale" }
      - { series: 'signet_board_model_state{board="attic", training="room", state="current"}', values: "_x51 1x30" }
      - { series: 'signet_board_connected{board="attic"}', values: "1x80" }
      - { series: 'signet_board_model_state{board="shed", training="room", state="pending"}', values: "1x80" }
      - { series: 'signet_board_connected{board="shed"}', values: "0x80" }
      - { series: 'signet_board_model_state{board="barn", training="room", state="no_files"}', values: "1x80" }
      - { series: 'signet_board_connected{board="barn"}', values: "1x80" }
    alert_rule_test:
      - { eval_time: 59m, alertname: SignetModelNotTaken }
      - eval_time: 61m
        alertname: SignetModelNotTaken
        exp_alerts:
          - exp_labels: { severity: warning, board: cellar, training: room }
            exp_annotations:
              summary: "Board cellar has not taken the offered model of room for an hour"
              description: "signet models shows why. The board keeps the model that it has."
  - name: a run that is not good, until a good one of the same job follows
    interval: 1m
    input_series:
      - { series: 'signet_job_last_run_good{training="room"}', values: "1x4 0x9 1x10" }
      - { series: 'signet_job_last_run_good{training="sounds"}', values: "1x25" }
    alert_rule_test:
      - { eval_time: 4m, alertname: SignetRunNotGood }
      - eval_time: 6m
        alertname: SignetRunNotGood
        exp_alerts:
          - exp_labels: { severity: warning, training: room }
            exp_annotations:
              summary: "The last run of room has failed, or its model is useless or withheld"
              description: "signet status shows why, and whether to act. The boards keep their models."
      - { eval_time: 16m, alertname: SignetRunNotGood }
  - name: an alarm, until the report of a later run lacks it
    interval: 1m
    input_series:
      - { series: 'signet_board_unanswered_alarms{board="west",training="pumps",class="clog"}', values: "_x4 2x5 stale" }
    alert_rule_test:
      - { eval_time: 2m, alertname: SignetUnansweredAlarm }
      - eval_time: 6m
        alertname: SignetUnansweredAlarm
        exp_alerts:
          - exp_labels: { severity: warning, board: west, training: pumps, class: clog }
            exp_annotations:
              summary: "Board west has an unanswered alarm of clog in the job pumps"
              description: "signet alarms lists the alarms, with the commands that confirm or dismiss them."
      - { eval_time: 16m, alertname: SignetUnansweredAlarm }
  - name: a job lacks a board for good (room), or only during a reboot (sounds)
    interval: 1m
    input_series:
      - { series: 'signet_job_healthy{training="room"}', values: "1x4 0x90 1x10" }
      - { series: 'signet_job_healthy{training="sounds"}', values: "1x4 0x9 1x90" }
    alert_rule_test:
      - { eval_time: 64m, alertname: SignetJobNeedsAttention }
      - eval_time: 66m
        alertname: SignetJobNeedsAttention
        exp_alerts:
          - exp_labels: { severity: warning, training: room }
            exp_annotations:
              summary: "The job room has needed attention for an hour"
              description: "The first lines of signet status name the cause and the remedy."
      - { eval_time: 98m, alertname: SignetJobNeedsAttention }
