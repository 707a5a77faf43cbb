import { plugin } from "../framework.ts"

/**
 * Dynamic resource allocation is not simulated. This stub exists because the real plugin's PostFilter adds its result
 * to every FailedScheduling message.
 */
export const dynamicResources = plugin({
  name: "DynamicResources",
  postFilter: () => ({ type: "no", why: "no new claims to deallocate", giveUp: false }),
})
