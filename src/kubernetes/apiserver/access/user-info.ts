import type { JsonObject } from "../../../core/base/json.ts"
import type { User } from "../../../machine/net/http.ts"

/** A user as the API's `UserInfo` type. */
export const userInfo = ({ name, uid, groups, extra }: User): JsonObject => ({
  username: name,
  ...(uid ? { uid } : {}),
  groups,
  ...(extra ? { extra } : {}),
})
