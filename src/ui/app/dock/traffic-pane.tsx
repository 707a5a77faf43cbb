import type { ReactNode } from "react"
import { CallNote } from "../../stage/diagram/visits/call-note.tsx"
import { TrafficTab } from "../../tools/traffic/index.tsx"

export const TrafficPane = (): ReactNode => (
  <div className="flex h-full flex-col">
    <CallNote />
    <div className="min-h-0 flex-1">
      <TrafficTab />
    </div>
  </div>
)
