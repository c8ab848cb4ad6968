# promtool test rules for alerts that take weeks. Evaluating them each minute, as in alerts_test.yml, would be slow.
rule_files: [signet-alerts.yml]
evaluation_interval: 1h
tests:
  - name: two weeks of declined models (cellar), with one taken in between (attic), and a first decline of an old model (shed)
    interval: 30m
    input_series:
      - { series: 'signet_board_model_state{board="cellar", training="room", state="declined"}', values: "_x48 1x300 stale 1x450" }
      - { series: 'signet_board_model_since_timestamp_seconds{board="cellar", training="room"}', values: "0x800" }
      - { series: 'signet_board_model_state{board="attic", training="room", state="declined"}', values: "_x48 1x300 _x48 1x400" }
      - { series: 'signet_board_model_since_timestamp_seconds{board="attic", training="room"}', values: "0x348 628200x450" }
      - { series: 'signet_board_model_state{board="shed", training="room", state="declined"}', values: "_x700 1x100" }
      - { series: 'signet_board_model_since_timestamp_seconds{board="shed", training="room"}', values: "0x800" }
    alert_rule_test:
      - { eval_time: 14d23h, alertname: SignetModelsDeclined }
      - eval_time: 15d1h
        alertname: SignetModelsDeclined
        exp_alerts:
          - exp_labels: { severity: warning, board: cellar, training: room }
            exp_annotations:
              summary: "Board cellar has declined the new models of room for two weeks"
              description: "signet models shows why. Check its data, or use signet deploy RUN cellar --force."
  - name: nightly runs that stop after ten days (room) or go on (power), and a job that was trained once (sounds)
    interval: 1d
    input_series:
      - { series: 'signet_job_last_good_run_timestamp_seconds{training="room"}', values: "0+86400x10 864000x5" }
      - { series: 'signet_job_last_good_run_timestamp_seconds{training="power"}', values: "0+86400x16" }
      - { series: 'signet_job_last_good_run_timestamp_seconds{training="sounds"}', values: "0x16" }
    alert_rule_test:
      - { eval_time: 13d, alertname: SignetRetrainingStopped }
      - eval_time: 14d
        alertname: SignetRetrainingStopped
        exp_alerts:
          - exp_labels: { severity: warning, training: room }
            exp_annotations:
              summary: "The job room has had no good run for three days"
              description: "Check its timer with systemctl list-timers, and its runs with signet runs."
