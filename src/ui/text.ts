import type { RefusalReason } from "../protocol/refusal.ts"
import { en } from "../messages/en.ts"
import { initMessages, translateMessage, type Text } from "../messages/format.ts"

export const startMessages = (): void => initMessages(en)

/** The text that explains why the engine refused a request. */
export const whyRefused = ({ say, about }: RefusalReason): string => translateMessage(`refused>why>${say}`, about)

/**
 * Returns the translation function, for use in a React component. The language is chosen before the first render, so
 * there is nothing to subscribe to.
 */
export const useText = (): Text => translateMessage
