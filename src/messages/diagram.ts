import { inside } from "./inside.ts"
import { marks } from "./marks.ts"
import { views } from "./views.ts"

/** Text for the diagram: Pods, Services, unscheduled Pods, external hosts and filters. */
export const diagram = {
  views,
  marks,
  inside,
  pod: {
    spoken: "{{name}}, Pod in {{namespace}}, {{where}}: {{status}}, {{ready}} containers ready.",
    on: "on {{node}}",
    waits: "not scheduled",
    ready: "{{ready}} ready",
    restarts: "{{count}} restarts",
    restarts_one: "{{count}} restart",
    restarted: "Restarted {{count}} times.",
    restarted_one: "Restarted once.",
    standIn: "Its image is not simulated, so it runs a placeholder. Its status is assumed, and its usage is invented.",
    assumed: "Status is assumed",
    assumedWithUsage: "Status is assumed, usage invented",
    standInOf: "placeholder for {{image}}",
  },
  tray: {
    title: "Unscheduled Pods: {{count}}",
    pending: "Pending",
  },
  hint: {
    empty: "No workloads yet.",
    next: "Create a Deployment with three replicas and watch Kubernetes start them.",
    noCluster: "No cluster yet.",
    kubeadm: "Run `ssh {{host}}` in the terminal, then `kubeadm init --help`.",
    apply: "Apply the nginx example",
  },
  outside: {
    spoken: "{{name}}: {{is}}.",
    laptop: "your computer, where kubectl runs",
    registry: "the container registry that nodes pull images from",
    "load-balancer": "the load balancer in front of the API servers",
    cloud: "the cloud provider that runs the machines and load balancers",
    internet: "the DNS servers and web sites outside the cluster",
    users: "the clients that send requests to Services",
  },
  outline: { showCluster: "Show the Cluster view", more: "and {{count}} more Pods" },
  filter: {
    searchHint: "Type part of a name. Objects that do not match are dimmed.",
    namespaces: "Namespaces to show",
    all: "All namespaces",
    some: "{{shown}} of {{all}} namespaces",
  },
} as const

/** Text for the filter that selects which network messages the diagram shows. */
export const packets = {
  title: "Messages to show",
  api: "API requests and watches",
  heartbeats: "Heartbeats",
  dns: "DNS",
  requests: "Application traffic",
  hint: "Probes stay within a node and are not drawn. Messages caused by your last action are always shown.",
} as const

/** The diagram's controls, groups and badges. */
export const diagramFrame = {
  title: "Cluster diagram",
  hint: "Use the arrow keys to move, Enter to show details, and M to open the actions menu.",
  controlPlane: "Control plane",
  noZone: "No zone",
  menuOf: "Actions for {{name}}",
  leader: "leader",
  leaderHint: "This instance holds the leader election Lease. Any other instances are on standby.",
  memberHint: "The Raft leader, elected by a quorum (majority) of etcd members. All writes go through it.",
  leaderless: "no leader",
  leaderlessHint:
    "This etcd member has no Raft leader. It cannot accept writes until it is part of a quorum (majority) that elects one.",
  notRegistered: "not registered",
  cordoned: "cordoned",
} as const

/** Accessible names of machines and components. */
export const spoken = {
  node: "{{name}}, node in {{zone}}. Node status: {{status}}. {{machine}} {{taints}}",
  unregistered: "{{name}}, machine in {{zone}}, not registered as a Node. {{machine}}",
  taints: "Taints: {{taints}}.",
  component: "{{name}}, control plane component on {{host}}: {{condition}}.",
  controlPlane: "{{name}}, control plane machine. {{machine}}",
} as const
