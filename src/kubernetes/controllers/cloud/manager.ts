import { managerOf } from "../runtime/manager.ts"
import { cloudNodeLifecycle } from "./node-lifecycle.ts"
import { cloudNode } from "./node.ts"
import { cloudRoutes } from "./route.ts"
import { cloudService } from "./service.ts"

/** It shares the controller manager's kubeconfig, and its controllers have the service accounts of the default RBAC policy. */
const user = { name: "system:kube-controller-manager", groups: ["system:authenticated"] }

export const cloudControllerManager = managerOf("cloud-controller-manager", user, [
  cloudNode,
  cloudNodeLifecycle,
  cloudRoutes,
  cloudService,
])
