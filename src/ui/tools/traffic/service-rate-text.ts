import type { Text } from "../../../messages/format.ts"
import type { ServiceRate } from "./service-rates.ts"
import { shareText } from "./stats.ts"

/** Formats a Service's traffic: "10 req/s, 94% success". */
export function serviceRateText(t: Text, { rate, answered, failed }: ServiceRate): string {
  const share = answered + failed === 0 ? undefined : shareText(answered, answered + failed)
  return share === undefined
    ? t("service>rate", { rate: Math.round(rate) })
    : t("service>rateAndSuccess", { rate: Math.round(rate), share })
}
