import { ChevronRight, Play, type LucideIcon } from "lucide-react"
import type { ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { returnToScenario } from "../../navigation/links.ts"
import { SiteLink } from "../../widgets/site-link.tsx"
import { useText } from "../../widgets/text.ts"
import { clickableCard, Pause } from "./parts.tsx"
import type { LinkProps } from "./place.ts"

/** Any number of offers share one row equally. */
export const offerRow = "grid auto-cols-fr gap-4 @2xl:grid-flow-col"

interface OfferProps extends LinkProps {
  readonly icon: LucideIcon
  readonly title: string
  readonly about: string
}

/** A large link, with a sentence about where it leads. */
export function Offer({ icon: Icon, title, about, ...link }: OfferProps): ReactNode {
  return (
    <SiteLink {...link} className={`${clickableCard} flex items-center gap-4 p-4 @xl:p-5`}>
      <span className="grid size-10 shrink-0 place-items-center rounded-lg bg-accent/10 text-accent">
        <Icon size={20} aria-hidden="true" />
      </span>
      <span className="min-w-0 flex-1">
        <span className="block text-[15px] leading-6 font-semibold">{title}</span>
        <span className="block text-muted">
          <Pause />
          {about}
        </span>
      </span>
      <ChevronRight size={16} aria-hidden="true" className="shrink-0 text-muted" />
    </SiteLink>
  )
}

export function RunningScenario(): ReactNode {
  const t = useText()
  const title = useWorld(({ scenarioRun: run }) =>
    run && !run.isOfLesson && run.endedAt === undefined ? run.title : undefined,
  )
  if (title === undefined) return null
  return (
    <Offer icon={Play} title={t("course>running")} about={title} href={location.pathname} onOpen={returnToScenario} />
  )
}
