import { translateMessage } from "../../../messages/format.ts"
import type { RefusalReason } from "../../../worker/protocol/refusal.ts"

/** The text that explains why the engine refused a request. */
export const whyRefused = ({ say, about }: RefusalReason): string => translateMessage(`refused>why>${say}`, about)
