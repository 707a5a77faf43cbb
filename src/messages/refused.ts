import { browserRefused } from "./browser.ts"

/** Why adding or removing machines is refused. */
const topologyRefused = {
  "zone/unknown": "there is no zone {{zone}}: zones are {{first}} to {{last}}",
  "zone/plane": "{{zone}} contains a control plane node and cannot be removed",
  "zone/empty": "there is no machine in {{zone}}",
  "zone/many": "a cluster can have at most {{max}} zones",
  "node/many": "a cluster can have at most {{max}} nodes",
  "node/plane": "{{node}} runs the control plane and can't be removed",
  "node/none": "there is no node {{node}}",
} as const

/** Why an attempt to start, change or stop simulated user traffic is refused. */
const trafficRefused = {
  "users/none": "this cluster has no client machine to send traffic from",
  "flow/none": "traffic flow {{id}} does not exist",
  "flow/taken": "traffic flow {{id}} already exists",
  "flow/many": "a cluster can have at most {{max}} traffic flows",
  "flow/rate": "the rate must be a whole number from 1 to {{max}}",
  "flow/total": "the total rate would be {{total}} req/s, and the limit is {{max}}",
  "flow/id": "the name must be at most 40 lowercase letters, digits and hyphens",
  "flow/path": "the path must start with /, contain no spaces and have at most 200 characters",
  "flow/method": "the method must be one of {{methods}}",
  "flow/bodiless": "a {{method}} request has no body: use POST, PUT or PATCH",
  "flow/body": "the body must have at most {{max}} characters",
  "flow/timeout": "the timeout must be from {{min}} to {{max}} ms",
  "flow/target": "the target must be NAME[:PORT], IP[:PORT] or node:PORT (the default port is 80)",
  "flow/outside":
    "traffic from outside the cluster must target a node port, as node:PORT, or the address of a load balancer",
} as const

/** Rejected actions: the reason, and what to do next. */
export const refused = {
  title: "Action failed",
  dismiss: "Dismiss",
  clipboard: "the browser did not allow copying to the clipboard",
  why: {
    problem: "{{problem}}",
    "world/over": "the simulation has stopped",
    "world/opening": "the saved cluster is still loading",
    "world/newer": "it needs a newer version of Orrery ({{problem}})",
    "scenario/past": "this moment is before you were called in, so you can read it but not change it",
    "scenario/preparing": "the scenario is still loading",
    "world/full": "the recording has reached its limit of {{inputs}} actions or {{characters}} characters",
    "knowledge/hidden": "this shows more of the cluster than the current level does",
    "exam/off": "this feature is turned off in this exam",
    "assigned/off": "this feature is turned off in assigned work until its debrief opens",
    "paths/off": "the paths of requests are not available in this cluster",
    "live/off": "this feature is not available for a cluster that runs in orrery serve",
    "live/laptop": "the laptop must keep running, because it carries the requests of your API clients",
    "branch/many": "a cluster can have at most {{max}} branches",
    "branch/none": "branch {{branch}} does not exist",
    "branch/shown": "the current branch cannot be deleted",
    "branch/moments": "this branch has moments of a lecture; delete those first",
    "branch/answer": "this branch has your answer about the incident's cause",
    "branch/same": "a branch cannot be compared with itself",
    "what-if/off": "“What if?” is not available in a lesson, a graded scenario or an exam",
    "what-if/gone": "the current branch does not have this manifest or command; open “What if?” again",
    "what-if/same": "the text is the same as in the first run; change a value first",
    "what-if/empty": "the text has no objects or commands",
    "what-if/long":
      "a replay covers at most {{minutes}} simulated minutes, and your last action came later than that; choose a later manifest, or rewind and continue from there",
    "what-if/large": "“What if?” works in clusters of at most {{max}} nodes",
    "moment/none": "{{at}} is not a valid time",
    "host/none": "machine {{host}} does not exist",
    "process/none": "{{host}} has no process named {{process}}",
    "console/none": "{{host}} has no console",
    "line/long": "a command can have at most {{line}} characters, and its input at most {{text}}",
    "text/long": "the text exceeds the limit of {{max}} characters",
    ...topologyRefused,
    ...trafficRefused,
    ...browserRefused,
  },
  next: {
    stopped: "Resume from before the error, or reload the page.",
    opening: "Try again when it has loaded.",
    present: "Choose Return to present, and try again.",
    full: "Create a new cluster. This one stays saved.",
    branches: "Delete a branch first. Press B to list them.",
    shown: "Switch to another branch first.",
    room: "Remove one that you no longer need, then try again.",
    gone: "The cluster may have changed. Open a machine's menu to see the available actions.",
  },
} as const
