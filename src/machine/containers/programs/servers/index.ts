import { nginx } from "../nginx/server.ts"
import { redis } from "../redis/server.ts"
import { shopApi } from "../shop/api.ts"
import { shopWeb } from "../shop/web.ts"
import { postgres } from "../sql/postgres-server.ts"
import { callingPlaceholder } from "../stand-in/calling.ts"
import { placeholder } from "../stand-in/placeholder.ts"
import type { Handler } from "./handler.ts"
import { loadUncommonHandlers, type UncommonHandlers } from "./uncommon.on-demand.ts"

/** The common servers that do more than serve fixed pages. */
const handlers = {
  callingPlaceholder,
  nginx,
  placeholder,
  postgres,
  redis,
  shopApi,
  shopWeb,
}

export type HandlerName = keyof typeof handlers | keyof UncommonHandlers

const isUncommon = (name: HandlerName): name is keyof UncommonHandlers => !Object.hasOwn(handlers, name)

export const handlerOf = (name: HandlerName): Handler<unknown, unknown> =>
  (isUncommon(name) ? loadUncommonHandlers()[name] : handlers[name]) as Handler<unknown, unknown>
