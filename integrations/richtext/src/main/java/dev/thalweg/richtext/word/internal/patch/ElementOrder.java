package dev.thalweg.richtext.word.internal.patch;

import java.util.List;
import java.util.Map;

/** The order of children in the schema of ECMA-376. Word refuses some files that have another one. */
final class ElementOrder {
    /* The asterisk stands for all other names. */
    private static final Map<String, List<String>> ORDERS = Map.of(
            "p", names("pPr *"),
            "r", names("rPr *"),
            "tr", names("tblPrEx trPr *"),
            "tc", names("tcPr *"),
            "trPr", names("* ins del trPrChange"),
            "numbering", names("numPicBullet abstractNum num *"),
            "rPr",
            names("ins del moveFrom moveTo rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow"
                    + " emboss imprint noProof snapToGrid vanish webHidden color spacing w kern position sz szCs"
                    + " highlight u effect bdr shd fitText vertAlign rtl cs em lang eastAsianLayout specVanish oMath *"
                    + " rPrChange"),
            "pPr", names("pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr suppressLineNumbers pBdr"
                    + " shd tabs suppressAutoHyphens kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE"
                    + " autoSpaceDN bidi adjustRightInd snapToGrid spacing ind contextualSpacing mirrorIndents"
                    + " suppressOverlap jc textDirection textAlignment textboxTightWrap outlineLvl divId cnfStyle * rPr"
                    + " sectPr pPrChange"),
            "tcPr", names("cnfStyle tcW gridSpan hMerge vMerge * cellIns cellDel cellMerge tcPrChange"),
            "settings", names("writeProtection view zoom removePersonalInformation removeDateAndTime"
                    + " doNotDisplayPageBoundaries displayBackgroundShape printPostScriptOverText"
                    + " printFractionalCharacterWidth printFormsData embedTrueTypeFonts embedSystemFonts"
                    + " saveSubsetFonts saveFormsData mirrorMargins alignBordersAndEdges bordersDoNotSurroundHeader"
                    + " bordersDoNotSurroundFooter gutterAtTop hideSpellingErrors hideGrammaticalErrors"
                    + " activeWritingStyle proofState formsDesign attachedTemplate linkStyles stylePaneFormatFilter"
                    + " stylePaneSortMethod documentType mailMerge revisionView trackRevisions * footnotePr endnotePr"
                    + " compat docVars rsids mathPr attachedSchema themeFontLang clrSchemeMapping"
                    + " doNotIncludeSubdocsInStats doNotAutoCompressPictures forceUpgrade captions readModeInkLockDown"
                    + " smartTagType schemaLibrary shapeDefaults doNotEmbedSmartTags decimalSymbol listSeparator docId"
                    + " chartTrackingRefBased"));

    private ElementOrder() {}

    private static List<String> names(String names) {
        return List.of(names.split(" ", -1));
    }

    static int rank(String parent, String child) {
        List<String> order = ORDERS.getOrDefault(parent, List.of());
        return order.indexOf(order.contains(child) ? child : "*");
    }
}
