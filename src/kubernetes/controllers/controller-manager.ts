import { controllers } from "./index.ts"
import { managerOf } from "./runtime/manager.ts"

const user = { name: "system:kube-controller-manager", groups: ["system:authenticated"] }

export const controllerManager = managerOf("kube-controller-manager", user, controllers)
