/** Text for adding and removing machines and zones. */
export const topology = {
  open: "Machines and zones",
  addNode: "Add a node in {{zone}}",
  removeZone: "Remove {{zone}}…",
  left: {
    title: "Nodes without a machine",
    node: "The machine for {{name}} was removed. Node status: {{status}}. The Node object remains until it is deleted.",
    pods: "Pods still bound to it: {{count}}.",
    more: "and {{count}} more",
    run: "Run command",
  },
  addNodeHint: "Starts a worker machine, whose kubelet registers a Node",
  addZone: "Add a zone",
  addZoneHint: "Starts with one node",
  processes: "Processes",
  manageNode: "Manage node",
  removeNode: "Remove the machine…",
  removeNodeHint: "Permanently removes the machine and its disk",
  removeZoneHint: "Removes every machine in the zone",
  ask: {
    node: "Remove {{name}}?",
    zone: "Remove {{name}} and its machines ({{count}})?",
    machine:
      "This permanently removes the machine and its disk. Its processes stop immediately, as in a crash, and the control plane is not notified.",
    machines:
      "This permanently removes the machines and their disks. Their processes stop immediately, as in a crash, and the control plane is not notified.",
    after:
      "The Node object remains, because there is no cloud controller to delete it. Its Ready condition becomes Unknown after the grace period, and its Pods are evicted when their tolerations expire (five minutes by default). Delete the Node to have them removed sooner.",
    afterZone:
      "The Node objects remain, because there is no cloud controller to delete them. Their Ready conditions become Unknown after the grace period, and their Pods are evicted when their tolerations expire (five minutes by default). Delete the Nodes to have them removed sooner.",
    afterCloud:
      "The cloud controller manager deletes a Node about a minute later, once it is no longer Ready and the cloud reports that its instance is gone. Its Pods are then garbage collected and replaced.",
    gently: "To stop new Pods from being scheduled there first:",
    keep: "Cancel",
    remove: "Remove",
  },
} as const
