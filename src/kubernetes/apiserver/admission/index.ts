import { defaultIngressClass, defaultStorageClass } from "./default-class.ts"
import { defaultTolerationSeconds } from "./default-toleration-seconds.ts"
import { limitRanger } from "./limit-ranger.ts"
import { namespaceLifecycle } from "./namespace-lifecycle.ts"
import type { AdmissionPlugin } from "./plugin.ts"
import { podTopologyLabels } from "./pod-topology-labels.ts"
import { priority } from "./priority.ts"
import { resourceQuota } from "./resource-quota.ts"
import { serviceAccount } from "./service-account.ts"
import { storageProtection } from "./storage-protection.ts"
import { taintNodesByCondition } from "./taint-nodes-by-condition.ts"
import { certificateApproval, certificateSigning, certificateSubjectRestriction } from "./certificates.ts"
import { nodeRestriction } from "./node-restriction.ts"
import { podSecurity } from "./pod-security.ts"
import { rbacEscalation } from "./rbac-escalation.ts"
import { runtimeClass } from "./runtime-class.ts"
import { dynamicPlugins } from "./dynamic/index.ts"
import { claimResize } from "./claim-resize.ts"
import { podResizeValidator } from "./pod-resize.ts"

/** The enabled plugins, in upstream's order. */
export const admissionPlugins: readonly AdmissionPlugin[] = [
  namespaceLifecycle,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  podSecurity,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageProtection,
  claimResize,
  runtimeClass,
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  defaultIngressClass,
  podTopologyLabels,
  podResizeValidator,
  ...dynamicPlugins,
  rbacEscalation,
  resourceQuota,
]
