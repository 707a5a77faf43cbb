import { unreachable } from "../../../core/base/assert.ts"
import type { Text } from "../../../messages/format.ts"
import { spanText } from "../../platform/time.ts"
import type { Trend } from "./curves.ts"

/** Describes a trend: "main: 3 → 1 ready for 5 minutes 40 seconds." */
export function trendText(t: Text, name: string, trend: Trend): string {
  switch (trend.type) {
    case "steady":
      return t("comparison>course>steady", { name, from: trend.from, count: trend.from })
    case "dip":
      return t(trend.recovered ? "comparison>course>dip" : "comparison>course>dipOpen", {
        name,
        from: trend.from,
        to: trend.to,
        span: spanText(t, trend.micros),
      })
    case "rise":
      return t("comparison>course>rise", { name, from: trend.from, to: trend.to })
    default:
      return unreachable(trend)
  }
}
