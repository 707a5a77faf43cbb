// The layers of src/ and of each group in it, lowest first. A folder imports only from lower layers, never from another
// folder in its own. import-rules.js enforces this.

/** The simulation. It uses no wall clock, promises or ambient randomness. */
export const engineGroups = ["core", "machine", "kubernetes", "commands", "world", "teaching"]

export const layers = {
  src: [
    ...engineGroups.map((group) => [group]),
    ["worker"],
    ["messages"],
    ["tooling"],
    ["ui", "embed", "cli", "library"],
    ["dev"],
  ],
  "src/core": [["base"], ["cel", "git"], ["sim", "api"], ["promql"]],
  "src/machine": [
    ["options"],
    ["shell", "javascript"],
    ["net", "config", "processes"],
    ["terminal"],
    ["command-kit"],
    ["containers"],
  ],
  "src/kubernetes": [
    ["etcd", "client", "cloud", "haproxy"],
    ["apiserver", "controllers", "scheduler", "kubelet", "addons", "operator", "monitoring"],
    ["autoscaler"],
  ],
  "src/commands": [
    ["kubectl", "etcdctl", "browser"],
    ["docker", "git", "helm", "node-shell"],
    ["argocd"],
    ["kubeadm", "laptop"],
  ],
  "src/world": [
    ["traffic"],
    ["scenarios"],
    ["cluster"],
    ["history"],
    ["changes", "figures", "secrets"],
    ["scenes"],
    ["experiments", "swarm"],
  ],
  "src/teaching": [
    ["answers", "diagnosis", "practice"],
    ["why", "path"],
    ["lessons", "coach", "resilience"],
  ],
  "src/worker": [
    ["protocol"],
    ["observers"],
    ["paths"],
    ["shards"],
    ["history"],
    ["views", "grading"],
    ["knowledge"],
    ["session"],
    ["fixtures"],
  ],
  "src/dev": [
    ["testing", "page-testing"],
    ["bench", "reference"],
  ],
  "src/ui": [
    ["platform"],
    ["view-state"],
    ["cluster"],
    ["navigation"],
    ["widgets"],
    ["tools"],
    ["stage"],
    ["learning"],
    ["instructor"],
    ["app"],
    ["embedded"],
  ],
  "src/ui/cluster": [["engine"], ["saving", "sharing"], ["opening", "fixtures"]],
  "src/ui/tools": [
    ["editor", "glossary", "knowledge"],
    ["actions", "coach", "manifest-test", "why"],
    ["browser", "objects", "terminal", "traffic"],
    ["advice"],
  ],
  "src/ui/stage": [
    ["compare", "experiment", "machines", "request-path", "timeline"],
    ["diagram"],
    ["inspector", "narrator"],
  ],
  "src/ui/learning": [
    ["course"],
    ["practice", "quiz"],
    ["lesson"],
    ["scenario"],
    ["exam", "share"],
    ["home"],
    ["live-class"],
  ],
  "src/ui/instructor": [["builder", "grading", "lecture"], ["board"]],
  "src/ui/app": [
    ["accessibility", "manual", "routes", "saved-work"],
    ["palette", "task-pane"],
    ["address", "dock"],
    ["layout"],
    ["live", "live-class"],
    ["entry"],
  ],
}

/** The only files that import from a higher group, with the paths that each may import. */
export const upwardImports = {
  // A container can run kubectl.
  "src/machine/containers/programs/api-clients/kubectl.ts": "src/commands/kubectl/",
  // etcd's data files become text when a program reads them.
  "src/machine/containers/files/filesystem.ts": "src/kubernetes/etcd/data-files.ts",
}
