import { TriangleAlert } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import type { Json } from "../../../core/base/json.ts"
import { withoutNotes } from "../../../worker/protocol/lecture.ts"
import { drillsIn, lessonsIn, library } from "../../learning/course/library.ts"
import { targetOf } from "../../learning/course/page-link.ts"
import { draft } from "../../tools/editor/draft.ts"
import { save } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { download } from "../../platform/download.ts"
import { grouped } from "../../view-state/speed.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { exampleLink, materialLink, type ShortLink } from "./short-link.ts"
import { Button } from "../../widgets/button.tsx"
import { useStore } from "zustand"
import { saveCluster } from "../../cluster/saving/save.ts"
import { closeSharing, requestLink, sharing } from "../../cluster/sharing/sharing.ts"
import { ExtraTimeLink } from "../../learning/course/extra-time-link.tsx"
import { LinkField } from "../../widgets/link-field.tsx"

/** The longest message that Discord takes, which is the least among the common chats. */
const chatCharactersMax = 2_000

const pageAddress = (): string => location.href.replace(/[?#].*$/, "")

/** The Share dialog: a short link to the open material, a link to the current time, or a file. */
export function Share(): ReactNode {
  const t = useText()
  const short = useShortLink()
  const shared = useStore(sharing, (state) => state.shared)
  const hasMoments = useWorld(({ moments }) => moments.length > 0)
  const hasNotes = useWorld(({ moments }) => moments.some(({ notes }) => notes))
  const [includesNotes, setIncludesNotes] = useState(true)
  const link = shared?.link === undefined ? undefined : `${pageAddress()}#${shared.link}`
  const isLong = shared !== undefined && (link === undefined || link.length > chatCharactersMax)
  return (
    <Window
      title={t("share>title")}
      className="w-[min(520px,calc(100vw-24px))] overflow-y-auto"
      testId="share"
      close={closeSharing}
    >
      {short && (
        <section className="mt-3 border-b border-line pb-4">
          <h3 className="font-semibold">{t("share>short>title")}</h3>
          <p className="mt-0.5 text-muted">{t(`share>short>${short.type}`)}</p>
          <LinkField link={pageAddress() + short.query} label={t("share>short>title")} isPrimary testId="share-short" />
          {short.type === "scenario" && <ExtraTimeLink link={pageAddress() + short.query} />}
        </section>
      )}
      {short && <h3 className="mt-3 font-semibold">{t("share>exact")}</h3>}
      <p className="mt-1 text-muted">{t(hasMoments ? "share>hintWithMoments" : "share>hint")}</p>
      {hasNotes && (
        <label className="mt-2 flex items-center gap-2">
          <input
            type="checkbox"
            checked={includesNotes}
            onChange={() => {
              setIncludesNotes(!includesNotes)
              requestLink({ withoutNotes: includesNotes })
            }}
          />
          {t("share>includeNotes")}
        </label>
      )}
      {!shared && <p className="mt-4 text-muted">{t("share>making")}</p>}
      {link !== undefined && (
        <>
          <LinkField link={link} label={t("share>title")} isPrimary={!short && !isLong} testId="share" />
          <p className="mt-1 text-small text-muted tabular-nums" data-testid="share-size">
            {t("share>size", { count: grouped(link.length) as unknown as number })}
          </p>
        </>
      )}
      {isLong && (
        <p role="alert" className="mt-3 flex gap-2" data-testid={link === undefined ? "share-refused" : "share-long"}>
          <TriangleAlert size={16} aria-hidden="true" className="mt-px shrink-0 text-not-ready" />
          {link === undefined
            ? t("share>tooLong", { refused: shared.refused ?? "" })
            : t("share>longForChat", { max: grouped(chatCharactersMax) })}
        </p>
      )}
      <div className="mt-4 flex flex-wrap items-center justify-end gap-2">
        <Button
          title={t("share>saveHint")}
          variant={isLong ? "primary" : "secondary"}
          className="shrink-0"
          onClick={() => void saveFile(includesNotes)}
          data-testid="save-file"
        >
          {t("share>save")}
        </Button>
        <Button variant="secondary" className="shrink-0" onClick={closeSharing}>
          {t("share>close")}
        </Button>
      </div>
    </Window>
  )
}

function isLocal(target: string): boolean {
  const items = [...lessonsIn(library.getState()), ...drillsIn(library.getState())]
  return items.map(targetOf).findLast((each) => each.target === target)?.isLocal === true
}

function useShortLink(): ShortLink | undefined {
  const [material] = useState(() => materialLink(location.search, isLocal))
  const [example, setExample] = useState<ShortLink>()
  useEffect(() => {
    if (!material) void findExample().then(setExample)
  }, [material])
  return material ?? example
}

async function findExample(): Promise<ShortLink | undefined> {
  const [session, { examples }] = await Promise.all([save(), import("../../tools/editor/examples.ts")])
  if (!session) return undefined
  const isDefault = world.getState().booted?.isDefault === true
  return exampleLink({ saved: session, isDefault, editorText: draft.getState().text }, examples)
}

async function saveFile(includesNotes: boolean): Promise<void> {
  const session = await saveCluster()
  if (!session) return
  const file = includesNotes ? session : withoutNotes(session)
  download(`orrery-${session.seed}-${Math.floor(session.now / 1e6)}s.json`, file as unknown as Json)
}
