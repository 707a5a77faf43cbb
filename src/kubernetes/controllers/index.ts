import type { Controller } from "./runtime/contract.ts"
import { bootstrapSigner } from "./bootstrap/bootstrap-signer.ts"
import { certificateApproving } from "./bootstrap/certificate-approving.ts"
import { tokenCleaner } from "./bootstrap/token-cleaner.ts"
import { certificateSigning } from "./certificate-signing.ts"
import { clusterRoleAggregation } from "./cluster-role-aggregation.ts"
import { cronJob } from "./cronjob/cronjob.ts"
import { daemonSet } from "./daemonset/daemonset.ts"
import { deployment } from "./deployment/deployment.ts"
import { disruptedPods } from "./disruption/disrupted-pods.ts"
import { disruption } from "./disruption/disruption.ts"
import { endpoints } from "./endpoints/endpoints.ts"
import { endpointSlice } from "./endpointslice/endpointslice.ts"
import { endpointSliceMirroring } from "./endpointslice/mirroring.ts"
import { garbageCollector } from "./garbage-collector/garbage-collector.ts"
import { horizontalPodAutoscaler } from "./horizontal-pod-autoscaler/horizontal-pod-autoscaler.ts"
import { job } from "./job/job.ts"
import { namespace } from "./namespace/namespace.ts"
import { nodeIpam } from "./node-ipam.ts"
import { nodeLifecycle } from "./node-lifecycle/node-lifecycle.ts"
import { podGarbageCollector } from "./pod-garbage-collector/pod-garbage-collector.ts"
import { replicaSet, replicationController } from "./replicaset/replicaset.ts"
import { resourceQuota } from "./resourcequota/resourcequota.ts"
import { rootCaPublisher } from "./root-ca-publisher.ts"
import { serviceAccount } from "./service-account.ts"
import { serviceAccountToken } from "./service-account-token.ts"
import { statefulSet } from "./statefulset/statefulset.ts"
import { taintEviction } from "./taint-eviction.ts"
import { ttlAfterFinished } from "./ttl-after-finished.ts"
import { ttl } from "./ttl.ts"
import { attachDetach } from "./volumes/attach-detach.ts"
import { ephemeralVolume } from "./volumes/ephemeral.ts"
import { volumeExpander } from "./volumes/expand.ts"
import { volumeBinder } from "./volumes/binder.ts"
import { claimProtection, volumeProtection } from "./volumes/protection.ts"

/** All controllers of kube-controller-manager. */
export const controllers: readonly Controller[] = [
  nodeLifecycle,
  nodeIpam,
  ttl,
  replicaSet,
  replicationController,
  deployment,
  serviceAccount,
  rootCaPublisher,
  garbageCollector,
  taintEviction,
  endpoints,
  endpointSlice,
  namespace,
  podGarbageCollector,
  daemonSet,
  job,
  ttlAfterFinished,
  statefulSet,
  cronJob,
  volumeBinder,
  claimProtection,
  volumeProtection,
  disruption,
  disruptedPods,
  resourceQuota,
  horizontalPodAutoscaler,
  clusterRoleAggregation,
  serviceAccountToken,
  certificateSigning,
  certificateApproving,
  bootstrapSigner,
  tokenCleaner,
  endpointSliceMirroring,
  attachDetach,
  ephemeralVolume,
  volumeExpander,
]
