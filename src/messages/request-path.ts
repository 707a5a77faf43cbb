import type { HopKind } from "../worker/protocol/request-path.ts"
import { entranceLabels } from "./entrance-labels.ts"

const hop = {
  send: { title: "Sent", text: "{{place}} sends {{what}}." },
  sendReused: {
    title: "Sent on an open connection",
    text: "{{place}} sends {{what}} on a connection that is already open. Connection tracking keeps the backend that was chosen then, whatever the rules say now. These are the addresses that the server sees.",
  },
  sendProbe: {
    title: "Probe",
    text: "The kubelet sends {{what}} straight to the Pod's IP. No Service or NetworkPolicy applies. Orrery hands a probe to the socket without routing it.",
  },
  vethOut: {
    title: "Out of the Pod",
    text: "The packet leaves the Pod through a veth pair, whose end on the node is {{place}}.",
  },
  bridgeOut: {
    title: "Bridge",
    text: "The veth is a port of the bridge {{place}}, where the node's kernel takes over.",
  },
  dnat: {
    title: "Destination rewritten (DNAT)",
    text: "The machine's iptables rules change the destination to {{destination}}.",
  },
  noDnat: { title: "No DNAT rule", text: "No iptables rule rewrites this destination." },
  hostPort: {
    title: "hostPort",
    text: "A Pod claims this port of the node, so the destination becomes {{destination}}.",
  },
  balancer: { title: "Load balancer", text: "The cloud's load balancer chooses the node port {{destination}}." },
  balancerDrop: {
    title: "Dropped by the load balancer",
    text: "No load balancer accepts this client on this address and port. The client gets no reply.",
  },
  rejected: {
    title: "Rejected by a rule",
    text: "An iptables rule rejects the packet. The client gets “connection refused”.",
  },
  dropped: { title: "Dropped by a rule", text: "iptables drops the packet. The client gets no reply." },
  routeVia: { title: "Route", text: "The route for {{address}} names {{via}} as the next hop." },
  bridgeUnfiltered: {
    title: "The reply bypasses iptables",
    text: "Both Pods are on one bridge, and net.bridge.bridge-nf-call-iptables is off. The reply keeps the server Pod's address instead of the Service's, so the client ignores it.",
  },
  routeTunnel: {
    title: "Route",
    text: "The route for {{address}} leads into the VXLAN device. Its next hop, {{via}}, is the same device on another node.",
  },
  routeLocal: { title: "Route", text: "{{address}} is in this node's own Pod CIDR, so the route leads to the bridge." },
  routeMachine: { title: "Route", text: "No Pod route covers {{address}}, so the machine's own route applies." },
  noRoute: {
    title: "No route",
    text: "No Pod route covers {{address}}, and no machine has this address. The packet takes the machine's own route and is lost. The client gets no reply.",
  },
  notForwarded: {
    title: "IP forwarding is off",
    text: "The packet is neither from this machine nor for it, so the kernel would have to forward it. With IP forwarding off, it drops the packet. The client gets no reply.",
  },
  noNextHop: {
    title: "Wrong next hop",
    text: "The route for {{address}} names {{via}} as the next hop, but no machine has that address. The client gets no reply.",
  },
  unreachable: {
    title: "No such Pod",
    text: "The route leads to this node's bridge, but no Pod has the address {{address}}. The client gets “no route to host”.",
  },
  allowed: {
    title: "Allowed by NetworkPolicy",
    text: "{{pod}} is isolated for {{direction}}, and a policy allows this connection.",
  },
  denied: {
    title: "Dropped by NetworkPolicy",
    text: "{{pod}} is isolated for {{direction}}, and no policy that selects it allows this connection. The client gets no reply.",
  },
  masquerade: {
    title: "Source rewritten (SNAT)",
    text: "The node masquerades the source as its own address {{source}}, so the reply returns through it.",
  },
  encapsulate: {
    title: "Encapsulated (VXLAN)",
    text: "{{place}} puts the packet into a UDP packet for the machine {{remote}}, which its neighbour and forwarding entries name.",
  },
  decapsulate: {
    title: "Decapsulated (VXLAN)",
    text: "{{place}} removes the outer packet. The inner one continues unchanged.",
  },
  outerDropped: {
    title: "Outer packet dropped",
    text: "iptables stops the UDP packet to port {{port}} in the {{hook}} chain, and the inner packet is lost with it. The client gets no reply.",
  },
  noTunnel: {
    title: "No VXLAN device",
    text: "No VXLAN device on this machine has the UDP port {{port}} and the VNI {{vni}}. The client gets no reply.",
  },
  link: { title: "Between machines", text: "The packet travels from {{from}} to {{host}}." },
  linkFault: { title: "Network fault", text: "A network fault drops the packet on its way to {{host}}." },
  linkLoss: { title: "Packet loss", text: "The packet is lost on its way to {{host}}." },
  loop: {
    title: "Routing loop",
    text: "The machines keep passing the packet to each other. The client gets no reply.",
  },
  hostDown: { title: "Machine is off", text: "{{host}} is switched off. The client gets no reply." },
  hostHung: { title: "Machine is frozen", text: "{{host}} is frozen and does not process the packet." },
  bridgeIn: {
    title: "Bridge",
    text: "The bridge {{place}} passes the packet to the port behind which {{address}} is.",
  },
  vethIn: { title: "Into the Pod", text: "{{place}} leads into the Pod {{pod}}." },
  socket: { title: "Socket", text: "{{process}} listens on {{socket}} and receives the packet." },
  noSocket: {
    title: "Nothing listens",
    text: "No process accepts traffic on {{socket}}. The client gets “connection refused”.",
  },
  processHung: {
    title: "Process is frozen",
    text: "{{process}} listens on {{socket}}, but is frozen and does not answer.",
  },
  proxyRule: {
    title: "{{kind}} rule",
    text: "The proxy matches the host “{{host}}” and the path {{path}} to {{kind}} {{object}}.",
  },
  proxyNoRule: {
    title: "No {{kind}} rule",
    text: "No {{kind}} rule matches the host “{{host}}” and the path {{path}}.",
  },
  respond: { title: "Answer", text: "{{place}} answers: {{what}}. Source and destination change places." },
  reset: { title: "Connection closed", text: "The server closed the connection, or exited, without an answer." },
  unnat: {
    title: "Rewrite reversed",
    text: "Connection tracking remembers the rewritten addresses, and restores the ones that the sender used.",
  },
  receive: { title: "Received", text: "{{place}} receives {{what}}, {{millis}} ms after it asked." },
  clientGone: { title: "Client has exited", text: "The answer arrives, but the process that asked has exited." },
} as const satisfies Record<HopKind, { readonly title: string; readonly text: string }>

/** The Requests view: the list of recent requests, and the path of one. */
export const requestPath = {
  hidden: "The paths of requests are hidden in exams, and while a drill does not show everything about its cluster.",
  split: "The paths of requests are not recorded in a cluster that runs in two workers.",
  ...entranceLabels.requestPath,
  all: "All requests",
  list: {
    title: "Recent requests",
    filter: "Sender",
    time: "Time",
    client: "From",
    request: "Request",
    server: "To",
    prober: "kubelet on {{client}}",
    result: "Result",
    empty: "No requests since {{since}}. Run curl, wget or nslookup in the terminal or in a Pod, and it appears here.",
    missing: "There is no request of yours to “{{text}}” since {{since}}. Run the command, and its path appears here.",
    searching: "Searching the past…",
    earlier: "Search earlier",
    sampled: "Requests that are not yours are a sample.",
  },
  origin: { all: "All", command: "Yours", user: "Users", probe: "Probes", program: "Programs" },
  pending: "no answer yet",
  from: "from {{client}}",
  drawing: "The machines on the path. The list of hops has the same information.",
  hops: "Hops",
  showHops: "List of hops",
  sections: "Parts of the request",
  previous: "Previous hop",
  next: "Next hop",
  position: "Hop {{number}} of {{total}}",
  attempts: "This is attempt {{count}}.",
  source: "Source",
  destination: "Destination",
  outer: "Outer packet: UDP, VXLAN with VNI {{vni}}",
  inner: "Inner packet",
  inside: "inside {{source}} → {{destination}}",
  reachedBy: "Reached through",
  becomes: "becomes",
  on: "on {{host}}",
  section: {
    dns: { out: "DNS query", back: "DNS answer" },
    tls: { out: "TLS hello", back: "TLS reply" },
    request: { out: "Request", back: "Response" },
    upstream: { out: "To {{server}}", back: "From {{server}}" },
  },
  place: {
    pod: "Pod",
    process: "socket",
    veth: "veth",
    bridge: "bridge",
    rules: "iptables",
    balancer: "load balancer",
    route: "routes",
    policy: "policy",
    tunnel: "VXLAN",
    uplink: "interface",
  },
  hop,
} as const
