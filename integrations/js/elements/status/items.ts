// The notices for the items of returned work.

import type { Problem } from "../../forms/options.js";
import { getOrAdd } from "../../internal/maps.js";
import { markOf } from "../../stores/shown.js";
import type { Container, ReturnedItem, ReturnedWork } from "../../thalweg.js";
import { isDatabase } from "../authors.js";
import type { Messages } from "../messages/index.js";
import { titleOf } from "../values.js";
import { quoted, splitFields, wordsOfMisfit } from "./forms.js";
import type { Notice } from "./notices.js";
import { wordsOf, type Work } from "./words.js";

/** Returns the text for a problem. Without `wording`, it words the reason itself. */
export type Explain = (problem: Problem, wording?: string) => string;

/* The words of these are cached, and a status asks often. */
const rests = new WeakMap<ReturnedWork, Map<string, Work>>();

/** Whether the user has to decide if a removal or a move is still wanted. */
export const isQuestion = ({ key }: ReturnedItem): boolean => key === "reasonLateRemoval" || key === "reasonLateMove";

/** Returns the edits of an item whose values are not back in their controls. */
const unshownIn = (container: Container, { edits }: ReturnedItem) =>
    edits.filter((edit) => !markOf(container, edit)?.withWork);

function whoHas({ users }: ReturnedItem, texts: Messages): string {
    const others = users.filter(({ self }) => !self);
    const names = others.map((user) => (isDatabase(user) ? texts.databaseUser : user.name)).filter(Boolean);
    return users.length > 0 && others.length === 0 ? texts.noticeYouHave : texts.noticeWhoHas([...new Set(names)]);
}

function wordsIn(container: Container, work: ReturnedWork, items: readonly ReturnedItem[], texts: Messages) {
    const edits = items.flatMap((item) => unshownIn(container, item));
    const known = getOrAdd(rests, work, () => new Map());
    const key = edits.map(({ id }) => id).join();
    return splitFields(
        container,
        getOrAdd(known, key, () => ({ document: work.document, edits })),
        texts,
    );
}

function question(
    container: Container,
    work: ReturnedWork,
    item: ReturnedItem,
    texts: Messages,
    explain: Explain,
): Notice {
    const { target, canRepeat } = item;
    const removes = item.key === "reasonLateRemoval";
    const title = titleOf(target?.value) ?? target?.path.slice(-1).find((key) => typeof key === "string");
    const who = whoHas(item, texts);
    const name = title === undefined ? texts.noticeSomething : quoted(title, texts);
    const [fields, rest] = wordsIn(container, work, [item], texts);
    const run = () => item.repeat();
    return {
        key: `item ${item.id}`,
        title: removes
            ? texts.noticeChanged(who, name)
            : canRepeat
              ? texts.noticeMoved(who, name)
              : texts.noticeNotMoved(name),
        text: explain(
            item,
            removes
                ? canRepeat
                    ? texts.noticeNotRemoved
                    : `${texts.noticeNotRemoved} ${texts.noticeRemoveAgain}`
                : canRepeat
                  ? texts.noticeMoveNotSaved
                  : texts.noticeNoDestination(who),
        ),
        words: [...fields, ...wordsOf([rest])].filter(({ label, text, file }) => text || file || label !== title),
        offer: canRepeat ? { label: removes ? texts.noticeRemoveAnyway : texts.noticeMoveAnyway, run } : undefined,
        dismissLabel: canRepeat ? texts.noticeKeep : undefined,
        dismiss: () => item.dismiss(),
    };
}

/** Returns a notice for each late removal or move, and one for each other reason, however many items have it. */
export function itemNotices(
    container: Container,
    all: readonly ReturnedWork[],
    texts: Messages,
    explain: Explain,
): Notice[] {
    const questions: Notice[] = [];
    const groups = new Map<string, Map<ReturnedWork, ReturnedItem[]>>();
    for (const work of all) {
        for (const item of work.items.filter((each) => !each.takenOver && unshownIn(container, each).length > 0)) {
            if (isQuestion(item)) {
                questions.push(question(container, work, item, texts, explain));
                continue;
            }
            const worded =
                item.key === "reasonPlaceDeleted"
                    ? texts.noticeDeleted
                    : item.key === "reasonLateWrite"
                      ? texts.noticeOverwritten
                      : undefined;
            // A control can show the reason without the work.
            const text = item.edits.every((edit) => markOf(container, edit))
                ? ""
                : explain(item, worded?.(whoHas(item, texts)));
            const group = getOrAdd(groups, text, () => new Map());
            getOrAdd(group, work, () => []).push(item);
        }
    }
    return [
        ...questions,
        ...[...groups].map(([text, group]): Notice => {
            const items = [...group.values()].flat();
            // Such an edit was saved, but may have had another effect than its author intended.
            const doubtful = items.every(({ key }) => key === "reasonConflict");
            const misfits =
                items[0]!.key === "reasonMisfit" &&
                items.flatMap((item) =>
                    unshownIn(container, item).map((edit) => wordsOfMisfit(item.document, edit, texts)),
                );
            const split = [...group].map(([work, own]) => wordsIn(container, work, own, texts));
            return {
                key: `returned ${text}`,
                title: doubtful || items[0]!.key === "reasonOutdated" ? texts.noticeCheck : texts.noticeNotSaved,
                text,
                words: doubtful
                    ? []
                    : misfits || [...split.flatMap(([fields]) => fields), ...wordsOf(split.map(([, rest]) => rest))],
                dismiss: () => items.forEach((item) => item.dismiss()),
            };
        }),
    ];
}
