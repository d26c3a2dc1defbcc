"""Prints, as JSON, the rows of each sheet of the .xlsx file on standard input. It fails on a formula."""

import datetime
import io
import json
import re
import sys
import zipfile
from xml.etree import ElementTree

RELATIONSHIP_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"


def read_cell(cell: ElementTree.Element, strings: list[str], date_styles: set[str]) -> object:
    assert cell.find("{*}f") is None, "a formula"
    value = cell.findtext("{*}v", "")
    if cell.get("t") == "s":
        return strings[int(value)]
    if cell.get("s") in date_styles:
        date = datetime.datetime(1899, 12, 30) + datetime.timedelta(seconds=round(float(value) * 86400))
        return {"date": date.isoformat()}
    return float(value)


def read_row(row: ElementTree.Element, strings: list[str], date_styles: set[str]) -> list[object]:
    cells: list[object] = []
    for cell in row:
        column = 0
        for letter in cell.attrib["r"].removesuffix(row.attrib["r"]):
            column = 26 * column + ord(letter) - ord("A") + 1
        assert column > len(cells), "cells out of order"
        cells += [None] * (column - 1 - len(cells)) + [read_cell(cell, strings, date_styles)]
    return cells


def main() -> None:
    archive = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read()))
    parts = {name: ElementTree.fromstring(archive.read(name)) for name in archive.namelist()}
    strings = [re.sub("_x([0-9A-Fa-f]{4})_", lambda found: chr(int(found[1], 16)), item.findtext("{*}t", ""))
               for item in parts["xl/sharedStrings.xml"]]
    styles = parts["xl/styles.xml"]
    dates = {one.get("numFmtId") for one in styles.iterfind("{*}numFmts/*") if "yy" in one.attrib["formatCode"]}
    date_styles = {str(at) for at, one in enumerate(styles.iterfind("{*}cellXfs/*")) if one.get("numFmtId") in dates}
    targets = {one.get("Id"): one.get("Target") for one in parts["xl/_rels/workbook.xml.rels"]}
    sheets = {}
    for sheet in parts["xl/workbook.xml"].iterfind("{*}sheets/*"):
        rows = parts[f"xl/{targets[sheet.get(RELATIONSHIP_ID)]}"].iterfind("{*}sheetData/*")
        sheets[sheet.get("name")] = [read_row(row, strings, date_styles) for row in rows]
    print(json.dumps(sheets))


main()
