title: Jobs of <<title>> pile up
weight: 3
alert: QueueBacklog
mitigation: Clear the backlog
message: "Support: customers are still waiting for their results."
task: Clear the backlog first, without discarding jobs.
settle: 45s
shows: int(file('app=<<producer>>', '/tmp/backlog', '<<space>>').text.trim()) > 6
keep:
# A few jobs are with the workers.
- &complete
  expect: int(file('app=<<producer>>', '/tmp/missing', '<<space>>').text.trim()) <= 15
  say: Waiting jobs were discarded, because the queue was emptied or <<broker>> was restarted. Rewind to before that.
mitigated:
- *complete
# The alert's threshold.
- expect: int(file('app=<<producer>>', '/tmp/backlog', '<<space>>').text.trim()) <= 20
  say: Jobs are waiting in the queue.
hint: Do more jobs arrive than before, or do the workers finish fewer? Read their logs. Then ask what changed at that time, with `git log` in `~/<<product>>`.
