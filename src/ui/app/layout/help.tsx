import { Box, CircleX, MoveRight, Unplug, X } from "lucide-react"
import type { ReactNode } from "react"
import { orreryVersion } from "../../../core/base/orrery-version.ts"
import { machineStates } from "../../stage/diagram/machine-text.ts"
import { componentKeys, keyOf, offeredActions, pageActions } from "../../tools/actions/page-actions.ts"
import { useText } from "../../widgets/text.ts"
import { isLive } from "../../platform/is-live.ts"
import { useSettings, closeDialog, setPreference } from "../../view-state/settings.ts"
import { siteUrl } from "../../platform/site-url.ts"
import { MarkIcon } from "../../stage/timeline/mark-icon.tsx"
import type { MarkCategory } from "../../tools/actions/timeline-marks.ts"
import { Key } from "../../widgets/icon-button.tsx"
import { ManualLink } from "../../widgets/manual-link.tsx"
import { Window } from "../../widgets/window.tsx"
import { StatusShape, statuses, statusMessage } from "../../widgets/shape.tsx"

const keys = [
  ...offeredActions.flatMap(([, action]) => {
    const shown = keyOf(action)
    return shown === undefined ? [] : [{ does: action.does, shown }]
  }),
  ...componentKeys,
]

/** The help dialog: keyboard shortcuts and the legend. */
export function Help() {
  const t = useText()
  const singleKeys = useSettings((state) => state.singleKeys)
  return (
    <Window
      title={t("help>title")}
      about={t("help>version", { version: orreryVersion })}
      className="grid w-[min(760px,calc(100vw-24px))] overflow-y-auto"
      testId="help-dialog"
      close={closeDialog}
    >
      <button
        type="button"
        aria-label={t("help>close")}
        className="absolute top-5 right-5 inline-flex size-7 items-center justify-center rounded text-muted hover:bg-hover hover:text-text"
        onClick={closeDialog}
      >
        <X size={16} aria-hidden="true" />
      </button>
      <p className="mt-2 flex flex-wrap gap-x-4 text-accent *:underline *:underline-offset-2">
        <ManualLink topic="index">{t("help>manual")}</ManualLink>
        <button type="button" onClick={pageActions.glossary.run}>
          {t("glossary>title")}
        </button>
        <ManualLink topic="simulation">{t("help>real")}</ManualLink>
        <a href={siteUrl("licenses.html")} target="_blank" rel="noreferrer">
          {t("help>licenses")}
        </a>
      </p>
      <div className="mt-3 grid gap-x-10 gap-y-5 sm:grid-cols-2">
        <section>
          <h2 className="mb-2 text-small font-semibold text-muted">{t("help>keys")}</h2>
          <ul className="grid gap-1">
            {keys.map(({ does, shown }) => (
              <li key={does} className="flex items-baseline justify-between gap-4">
                {t(does)}
                <Key>{shown}</Key>
              </li>
            ))}
          </ul>
        </section>
        <div className="grid content-start gap-5">
          <Legend />
          <label className="flex gap-2.5">
            <input
              type="checkbox"
              className="mt-0.5 size-4 shrink-0 accent-accent"
              checked={singleKeys}
              onChange={(event) => setPreference("singleKeys", event.currentTarget.checked)}
            />
            <span>
              {t("help>singleKeys")}
              <span className="block text-small text-muted">{t("help>singleKeysHint")}</span>
            </span>
          </label>
        </div>
      </div>
    </Window>
  )
}

const packets = [
  ["request", <circle key="sign" cx="7" cy="7" r="4.5" fill="var(--accent)" />],
  ["response", <circle key="sign" cx="7" cy="7" r="4" fill="none" stroke="var(--accent)" strokeWidth="2" />],
  ["watch", <path key="sign" d="M7 1.5 12.5 7 7 12.5 1.5 7z" fill="var(--accent)" />],
  ["lost", <path key="sign" d="M2.5 2.5l9 9M11.5 2.5l-9 9" stroke="var(--failed)" strokeWidth="2.5" />],
] as const

const podIcons = [
  [
    "tray",
    <rect
      key="sign"
      x="1"
      y="2.5"
      width="12"
      height="9"
      rx="2"
      fill="none"
      stroke="var(--muted)"
      strokeDasharray="2.5 2"
    />,
  ],
  ["pod", <Box key="sign" size={14} color="var(--identity-0)" />],
  ["standIn", <Box key="sign" size={14} color="var(--identity-0)" strokeDasharray="2 3" />],
  ["endpoint", <MoveRight key="sign" size={14} color="var(--identity-0)" />],
  ["notReady", <MoveRight key="sign" size={14} color="var(--muted)" strokeDasharray="2 4" />],
  ["request", <circle key="sign" cx="7" cy="7" r="5" fill="var(--identity-0)" />],
  ["lost", <CircleX key="sign" size={14} color="var(--problem)" />],
  [
    "slots",
    <g key="sign" stroke="var(--identity-0)">
      <rect x="0.5" y="4" width="5.5" height="6" rx="1" fill="var(--identity-0)" />
      <rect x="8" y="4" width="5.5" height="6" rx="1" fill="none" strokeDasharray="2 1.5" />
    </g>,
  ],
  ["broken", <MoveRight key="sign" size={14} color="var(--problem)" strokeDasharray="2 4" />],
] as const

const sorts: readonly MarkCategory[] = ["write", "fault", "recovery", "failure", "change"]

/** A section of the legend. Each icon is drawn in a 14×14 box. */
function LegendSection({
  title,
  signs,
  hint,
}: {
  readonly title: string
  readonly signs: readonly (readonly [words: string, drawn: ReactNode])[]
  readonly hint: string
}) {
  return (
    <section>
      <h2 className="mb-2 text-small font-semibold text-muted">{title}</h2>
      <ul className="grid gap-1">
        {signs.map(([words, drawn]) => (
          <li key={words} className="flex items-center gap-2">
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" className="shrink-0">
              {drawn}
            </svg>
            {words}
          </li>
        ))}
      </ul>
      <p className="mt-2 text-small text-muted">{hint}</p>
    </section>
  )
}

function Legend() {
  const t = useText()
  return (
    <>
      <section>
        <h2 className="mb-2 text-small font-semibold text-muted">{t("help>signs")}</h2>
        <ul className="grid grid-cols-2 gap-1">
          {statuses.map((status) => (
            <li key={status} className="flex items-center gap-2">
              <StatusShape status={status} />
              {t(statusMessage(status))}
            </li>
          ))}
        </ul>
        <p className="mt-2 text-small text-muted">{t("help>ringHint")}</p>
      </section>
      <section>
        <h2 className="mb-2 text-small font-semibold text-muted">{t("help>machineSigns")}</h2>
        <ul className="grid gap-1">
          {Object.values(machineStates).map(({ icon: Icon, short }) => (
            <li key={short} className="flex items-center gap-2">
              <Icon size={14} aria-hidden="true" />
              {t(short)}
            </li>
          ))}
          <li className="flex items-center gap-2">
            <Unplug size={14} aria-hidden="true" />
            {t("machine>cut")}
          </li>
        </ul>
      </section>
      <LegendSection
        title={t("help>pods")}
        signs={podIcons.map(([kind, drawn]) => [t(`help>podSign>${kind}`), drawn])}
        hint={t("help>podsHint")}
      />
      {!isLive && (
        <LegendSection
          title={t("time>signs")}
          signs={sorts.map((sort) => [t(`time>sign>${sort}`), <MarkIcon key="sign" sort={sort} />])}
          hint={t("time>signsHint")}
        />
      )}
      <LegendSection
        title={t("help>messages")}
        signs={packets.map(([kind, drawn]) => [t(`help>message>${kind}`), drawn])}
        hint={isLive ? t("help>messagesHint") : `${t("help>messagesHint")} ${t("help>slowDownHint")}`}
      />
    </>
  )
}
