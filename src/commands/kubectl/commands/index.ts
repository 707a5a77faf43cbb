import type { Command } from "../command.ts"
import { annotate } from "./annotate.ts"
import { editLastApplied, setLastApplied, viewLastApplied } from "./apply-last-applied.ts"
import { apiResources } from "./api-resources.ts"
import { apiVersions } from "./api-versions.ts"
import { apply } from "./apply.ts"
import { authCanI, authWhoAmI } from "./auth.ts"
import { authReconcile } from "./auth-reconcile.ts"
import { attach } from "./attach.ts"
import { autoscale } from "./autoscale.ts"
import { configDeleteContext, configRenameContext, configSetContext, configUseContext } from "./config-contexts.ts"
import { configDeleteCluster, configDeleteUser, configSetCluster, configSetCredentials } from "./config-entries.ts"
import { configGetClusters, configGetContexts, configGetUsers } from "./config-get.ts"
import { configSet, configUnset } from "./config-set.ts"
import { configCurrentContext, configView } from "./config-view.ts"
import { clusterInfo } from "./cluster-info.ts"
import { clusterInfoDump } from "./cluster-info-dump.ts"
import { cordon, uncordon } from "./cordon.ts"
import { create } from "./create.ts"
import { createConfigMap } from "./create-config-map.ts"
import { createDeployment } from "./create-deployment.ts"
import { createIngress } from "./create-ingress.ts"
import { createCronJob, createJob } from "./create-job.ts"
import { createNamespace } from "./create-namespace.ts"
import { createPodDisruptionBudget } from "./create-pod-disruption-budget.ts"
import { createPriorityClass } from "./create-priority-class.ts"
import { createQuota } from "./create-quota.ts"
import { createClusterRoleBinding, createRoleBinding } from "./create-role-binding.ts"
import { createClusterRole, createRole } from "./create-role.ts"
import { createDockerRegistrySecret, createGenericSecret, createTlsSecret } from "./create-secret.ts"
import { createServiceAccount } from "./create-service-account.ts"
import {
  createClusterIpService,
  createExternalNameService,
  createLoadBalancerService,
  createNodePortService,
} from "./create-service.ts"
import { createToken } from "./create-token.ts"
import { deleteCommand } from "./delete.ts"
import { describe } from "./describe.ts"
import { diff } from "./diff.ts"
import { drain } from "./drain.ts"
import { edit } from "./edit.ts"
import { expose } from "./expose.ts"
import { exec } from "./exec.ts"
import { events } from "./events.ts"
import { explain } from "./explain.ts"
import { get } from "./get.ts"
import { label } from "./label.ts"
import { logs } from "./logs.ts"
import { kubectlKustomize } from "../kustomize/command.ts"
import { completion } from "./completion.ts"
import { cp } from "./cp.ts"
import { debug } from "./debug.ts"
import { portForward } from "./port-forward.ts"
import { proxy } from "./proxy.ts"
import { notSimulatedCommands } from "./not-simulated.ts"
import { pluginList } from "./plugin-list.ts"
import { patch } from "./patch.ts"
import { replace } from "./replace.ts"
import { rolloutHistory } from "./rollout-history.ts"
import { rolloutStatus } from "./rollout-status.ts"
import { rolloutUndo } from "./rollout-undo.ts"
import { rolloutPause, rolloutRestart, rolloutResume } from "./rollout.ts"
import { run } from "./run.ts"
import { scale } from "./scale.ts"
import { setEnv } from "./set-env.ts"
import { setImage } from "./set-image.ts"
import { setResources } from "./set-resources.ts"
import { setSelector } from "./set-selector.ts"
import { setServiceAccount } from "./set-service-account.ts"
import { setSubject } from "./set-subject.ts"
import { taint } from "./taint.ts"
import { topNode, topPod } from "./top.ts"
import { version } from "./version.ts"
import { wait } from "./wait.ts"
import { certificateApprove, certificateDeny } from "./certificate.ts"

/** All commands, in roughly the order of `kubectl help`. */
export const commands: readonly Command[] = [
  createClusterIpService,
  createClusterRole,
  createClusterRoleBinding,
  createConfigMap,
  createCronJob,
  createDeployment,
  createDockerRegistrySecret,
  createExternalNameService,
  createGenericSecret,
  createIngress,
  createJob,
  createLoadBalancerService,
  createNamespace,
  createNodePortService,
  createPodDisruptionBudget,
  createPriorityClass,
  createQuota,
  createRole,
  createRoleBinding,
  createServiceAccount,
  createTlsSecret,
  createToken,
  create,
  expose,
  run,
  setEnv,
  setImage,
  setResources,
  setSelector,
  setServiceAccount,
  setSubject,
  get,
  edit,
  deleteCommand,
  rolloutHistory,
  rolloutPause,
  rolloutRestart,
  rolloutResume,
  rolloutStatus,
  rolloutUndo,
  scale,
  autoscale,
  cordon,
  uncordon,
  drain,
  taint,
  topNode,
  topPod,
  describe,
  logs,
  attach,
  exec,
  kubectlKustomize,
  portForward,
  cp,
  debug,
  proxy,
  completion,
  ...notSimulatedCommands,
  authCanI,
  authReconcile,
  authWhoAmI,
  pluginList,
  certificateApprove,
  certificateDeny,
  patch,
  replace,
  wait,
  diff,
  editLastApplied,
  setLastApplied,
  viewLastApplied,
  apply,
  label,
  annotate,
  explain,
  configCurrentContext,
  configDeleteCluster,
  configDeleteContext,
  configDeleteUser,
  configGetClusters,
  configGetContexts,
  configGetUsers,
  configRenameContext,
  configSet,
  configSetCluster,
  configSetContext,
  configSetCredentials,
  configUnset,
  configUseContext,
  configView,
  apiResources,
  apiVersions,
  clusterInfoDump,
  clusterInfo,
  events,
  version,
]
