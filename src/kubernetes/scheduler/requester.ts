import { deepFreeze } from "../../core/base/freeze.ts"
import type { Requester } from "../client/api-client.ts"

export const schedulerRequester: Requester = deepFreeze({
  name: "kube-scheduler",
  user: { name: "system:kube-scheduler", groups: ["system:authenticated"] },
  qps: 50,
  burst: 100,
})
