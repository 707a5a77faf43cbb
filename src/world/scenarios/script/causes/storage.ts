import { object, type CauseTable } from "./facts.ts"

export const storage: CauseTable = {
  "The storage driver's controller is not running": () => ({
    stage: "schedule",
    culprits: [object("deployments/kube-system/csi-controller")],
    change: "The platform team scaled the CSI controller to zero",
    prevention:
      "Change an add-on's credentials with a rolling restart, so that it is never stopped. Alert when the CSI " +
      "controller has no ready Pod, because mounted volumes keep working without it.",
  }),
  "Debug logging was left on, and fills the volume": ({ name, commit }) => ({
    culprits: commit("Investigate the duplicate events"),
    change: `A commit turned on debug logging in ${name}`,
    prevention:
      "Log to standard output, which the kubelet rotates, and keep logs off data volumes. Give debug logging an " +
      "end time.",
  }),
  "Replicas on several nodes share a disk that only one node can attach": ({ name, release }) => ({
    culprits: release,
    change: `A release made all replicas of ${name} mount one ReadWriteOnce disk`,
    prevention:
      "Decide how replicas share data before you add a volume: a `ReadWriteMany` volume, object storage, or a " +
      "StatefulSet with a claim for each. Test with replicas on several nodes, because Pods on one node can " +
      "share a `ReadWriteOnce` disk.",
  }),
  "The volume is too small for the new retention period": ({ name, namespace, commit }) => ({
    culprits: [
      ...commit("Let support replay the last hour"),
      object("persistentvolumeclaims", namespace, `data-${name}-0`),
    ],
    change: `A commit made ${name} keep more data than its volume holds`,
    prevention:
      "Multiply the rate of data by the retention period, and expand the claim before you raise it. Alert on " +
      "the predicted time until a volume is full, with `predict_linear`.",
  }),
  "A release leaves a temporary file behind after each upload": ({ name, release }) => ({
    culprits: release,
    change: `A release of ${name} began to leave temporary files on its volume`,
    prevention:
      "Keep temporary files in an `emptyDir` with a `sizeLimit`, apart from the data. Run each release under " +
      "load for a while, and check that its disk use levels off.",
  }),
  "A NetworkPolicy blocks uploads, so segments stay on the disk": ({ name, commit }) => ({
    culprits: commit("Close finding 12"),
    change: `A commit added a NetworkPolicy that blocks the uploads of ${name}`,
    prevention:
      "List a workload's real clients from its access log before you isolate it. Log failed uploads, and alert " +
      "on the age of the oldest segment that is waiting.",
  }),
  "The application's user may not write to its volume": ({ name, release }) => ({
    culprits: release,
    change: `A release changed the user of ${name} and dropped its fsGroup`,
    prevention:
      "Keep `fsGroup` on Pods that write to volumes, so that access does not depend on the image's user. Test a " +
      "new image on a copy of existing data, because an empty volume has no old files.",
  }),
}
