/**
 * The "Test my manifest" dialog. The text of causes and advice comes from the engine, because the command line shares
 * it.
 */
export const resilience = {
  button: "Test",
  hint: "Test my manifest: measure its availability through a rollout, a drain and outages",
  title: "Test my manifest",
  about:
    "The editor's YAML runs under traffic on separate clusters of six nodes in three zones. Your own cluster is not changed.",
  progress: "Running: {{done}} of {{total}} trials finished",
  starting: "Starting a cluster and running the first trial…",
  tested: "Tested {{services}} on {{count}} seeds.",
  watched: "Watched for ready Pods: {{services}}.",
  entrances: "Users enter through {{services}}.",
  assumptions: "Assumed",
  available: "100% available",
  worst: "{{worstAvailability}}% available at worst ({{worstService}})",
  stuck: "Stuck",
  untested: "Not tested",
  oneRun: "One of the runs",
  worstRun: "The worst run",
  lostData: "Data lost",
  requests: "{{failed}} of {{requests}} requests failed.",
  noLoss: "None of {{requests}} requests failed.",
  loss: "{{service}}: {{failed}} failed.",
  open: "Show first failure",
  limits: "Limits of this test",
  cancel: "Cancel",
  close: "Close",
} as const
