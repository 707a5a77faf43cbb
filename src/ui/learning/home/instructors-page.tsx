import { BookText, Clapperboard, Table2, Zap } from "lucide-react"
import type { ReactNode } from "react"
import { visit } from "../../cluster/engine/visit.ts"
import { pageQuery } from "../../navigation/destination.ts"
import { openGrading, openSitePage } from "../../navigation/links.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { manualUrl } from "../../platform/site-url.ts"
import { useText } from "../../widgets/text.ts"
import { ExtraTimeLink } from "../course/extra-time-link.tsx"
import { siteLink } from "../course/page-link.ts"
import { openInstructorTools } from "../scenario/scenario-store.ts"
import { Offer } from "./offer.tsx"
import { card, Section } from "./parts.tsx"
import { linkToPlace } from "./place.ts"

/** The tools for preparing, presenting and grading. */
export function InstructorsPage(): ReactNode {
  const t = useText()
  const guide = manualUrl("teaching")
  return (
    <Section title={t("course>teach")} about={t("course>instructors>hint")}>
      <div className="grid grid-cols-1 gap-4 @2xl:grid-cols-2">
        <Offer
          icon={BookText}
          title={t("course>instructors>guide")}
          about={t("course>instructors>guideHint")}
          href={guide}
          onOpen={() => visit(guide)}
        />
        <Offer
          icon={Zap}
          title={t("app>faults")}
          about={t("course>instructors>faultsHint")}
          href={siteLink("?sandbox")}
          onOpen={() => void openInstructorTools()}
          data-testid="direct"
        />
        {!isEmbedded && (
          <>
            <Offer
              icon={Clapperboard}
              title={t("scenario>builder>title")}
              about={t("course>instructors>builderHint")}
              href={pageQuery({ name: "builder" })}
              onOpen={() => openSitePage("builder")}
            />
            <Offer
              icon={Table2}
              title={t("classSheet>title")}
              about={t("course>instructors>sheetHint")}
              href="?grade"
              onOpen={openGrading}
            />
            <div className={`${card} col-span-full px-5 py-3`}>
              <ExtraTimeLink link={linkToPlace("course").href} />
            </div>
          </>
        )}
      </div>
    </Section>
  )
}
