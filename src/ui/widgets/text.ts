import { initialMessages } from "../../messages/initial.ts"
import { initMessages, translateMessage, type MessageKey, type Text } from "../../messages/format.ts"
import { world } from "../cluster/engine/world.ts"
import { translatePageErrors } from "../platform/page-errors.ts"

export function startMessages(): void {
  initMessages(initialMessages)
  translatePageErrors(translateMessage)
}

/** While only listed objects are shown, an object's absence means nothing, so messages that report one are replaced. */
const whileListing: Partial<Record<MessageKey, MessageKey>> = {
  "age>never": "knowledge>heartbeatNotShown",
  "diagram>notRegistered": "knowledge>notListed",
  "tray>pending": "knowledge>nodeNotShown",
  "views>application>empty": "knowledge>empty",
  "views>cluster>noPods": "knowledge>noPods",
  "views>cluster>noWorkloads": "knowledge>empty",
  "views>cluster>unscheduled": "knowledge>nodeNotShown",
}

/** A change of level replaces all of the cluster's facts, so whatever shows these messages is rendered again. */
const translate: Text = (key, values) =>
  translateMessage(world.getState().policy.level === "Commands" ? (whileListing[key] ?? key) : key, values)

/**
 * Returns the translation function, for use in a React component. The language is chosen before the first render, so
 * there is nothing to subscribe to.
 */
export const useText = (): Text => translate
