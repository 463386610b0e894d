import type { FormStrings } from '../form-strings.ts';

const region = 'Region';
const store = 'Store';
const process = '进程';
const zoneLabel = '可用区';
const key = 'Key';
const keys = 'Key 列表';
const value = '值';
const changefeed = 'Changefeed';
const message = '消息';
const storageLabel = '目录';
const view = '视图';
const reader = '读客户端';
const txn = '事务';
const ioLabel = '受影响的写入';
const ttlLabels = ['存活时间', '永久'] as const;
const readTargetLabels = ['发往', 'leader'] as const;
const startKey = ['起始 key', '从头开始'] as const;
const endKey = ['结束 key', '直到末尾'] as const;
const rateLimitLabels = ['限速（MiB 每秒）', '不限'] as const;
const checksum = ['校验 checksum', '否'] as const;
const streamLabels = ['流计算集群', '全部'] as const;
const scale = ['取值的比例', '本次模拟'] as const;
const link = { from: '从', to: '到', ways: '方向' };

export const formZh: FormStrings = {
  kinds: {
    splitRegion: ['分裂 Region', { region, key: ['分裂点 key', '从中间分裂'] }],
    mergeRegion: ['合并 Region', { region, target: ['并入', '下一个 Region'] }],
    transferLeader: ['迁移 leader', { region, store: '迁移到' }],
    addPeer: ['增加副本', { region, store }],
    removePeer: ['移除副本', { region, store }],
    movePeer: ['迁移副本', { region, from: '从', to: '迁移到' }],
    removeOperator: ['取消 PD 的 operator', { region }],
    labelStore: ['修改 store 的可用区标签', { store, zone: '可用区' }],
    placeLeaders: ['将 leader 限制在可用区之内或之外', { az: '可用区', where: 'leader 位置' }],
    pdScheduler: ['开关 PD 调度器', { name: '调度器', state: '状态' }, '慢节点 均衡'],
    pdConfig: ['修改 PD 配置', { name: '配置项', value, scale }],
    deleteStore: ['下线 store', { store }, '缩容'],
    cancelDeleteStore: ['取消下线 store', { store }],
    addStore: [
      '增加 store',
      {
        az: zoneLabel,
        addressOf: ['复用其机器', '新机器'],
        labels: ['标签', '无，或如 host=h7'],
        capacityGib: ['磁盘容量（GiB）', '不限'],
      },
      '扩容',
    ],
    evictLeader: ['驱逐 leader', { store, state: ['驱逐', '开'] }],
    storeConfig: [
      '修改 TiKV 配置',
      { name: '配置项', value, store: [store, '所有 store'], scale },
      '在线 参数',
    ],
    rollingRestart: ['滚动重启', { downUs: ['每个 store 的停机时间', '3 个 Raft tick'] }, '升级'],
    removeFailedStores: ['放弃故障 store', { stores: 'store 编号' }, '有损恢复'],
    loseDisk: ['损毁磁盘', { store }],
    kill: ['终止进程', { process }, '崩溃 宕机'],
    terminate: ['优雅关闭进程', { process }, 'SIGTERM 停止 正常退出'],
    restart: ['重启进程', { process }],
    pause: ['冻结进程', { process }, '暂停'],
    resume: ['恢复进程', { process }],
    killAz: ['可用区断电', { az: zoneLabel }, '停电'],
    restartAz: ['可用区通电', { az: zoneLabel }],
    put: [
      '写入一个 key',
      { key, value, bytes: ['填充到（字节）', '不填充'], ttl: ttlLabels, store: readTargetLabels },
    ],
    delete: ['删除 key', { key, store: readTargetLabels }],
    get: ['读取 key', { key, store: readTargetLabels }],
    cas: ['比较并交换', { key, expected: ['期望值', '不存在'], value, store: readTargetLabels }],
    batchPut: ['批量写入', { pairs: 'key 与值', ttl: ttlLabels }],
    batchGet: ['批量读取', { keys }],
    batchDelete: ['批量删除', { keys }],
    scan: [
      '扫描 key 范围',
      {
        from: startKey,
        to: endKey,
        limit: ['数量上限', '100'],
        reverse: ['逆序', '否'],
        keyOnly: ['只返回 key', '否'],
      },
    ],
    createChangefeed: [
      '创建 changefeed',
      {
        changefeed: '名称',
        startKey,
        endKey,
        startTs: ['起始时刻', '现在'],
        sink: ['Sink URI', '下游集群'],
        targetTs: ['结束时刻', '不结束'],
        filter: ['表过滤规则', '所有表'],
      },
      '新建 同步',
    ],
    pauseChangefeed: ['暂停 changefeed', { changefeed }],
    resumeChangefeed: [
      '恢复 changefeed',
      { changefeed, overwriteCheckpointTs: ['起始时刻', '当前 checkpoint'] },
    ],
    removeChangefeed: ['删除 changefeed', { changefeed }],
    updateChangefeed: [
      '更新 changefeed',
      {
        changefeed,
        sink: ['Sink URI', '不变'],
        targetTs: ['结束时刻', '不变'],
        filter: ['表过滤规则', '不变'],
        workerCount: ['Sink worker 数', '不变'],
      },
    ],
    splitSpans: ['拆分 span', { changefeed, by: ['均分依据', 'Region 数'], key: ['拆分点 key', '自动'] }],
    moveSpan: ['迁移 span', { changefeed, key: 'span 内的 key', to: '迁移到' }, '迁移表'],
    drainCapture: ['排空 capture', { process: 'Capture' }],
    addCapture: ['添加 capture', { az: zoneLabel }],
    resignOwner: ['让 owner 退位', {}],
    resignPd: ['让 PD leader 退位', {}],
    fault: ['注入故障', {}],
    heal: ['解除故障', { id: '故障' }, '恢复连接 恢复速度 修复'],
    reroll: ['换一组随机数', { salt: '编号' }, '种子'],
    expectRecovery: ['要求集群恢复', {}],
    dropMessage: ['丢弃消息', { message }],
    delayMessage: ['延迟消息', { message, byUs: '延迟' }],
    duplicateMessage: ['重复投递消息', { message, byUs: ['第二份的延迟', '0'] }],
    disaster: ['摧毁上游', {}, '灾难'],
    recover: [
      '恢复下游',
      {
        way: '方式',
        mode: ['回滚顺序', '每个 key 一次'],
        tso: ['闪回到 TSO', '最新的 syncpoint'],
        storage: ['redo log 目录', '同 changefeed'],
        sink: ['redo 的 Sink URI', '同 changefeed'],
      },
      '回滚 前滚 闪回',
    ],
    redoMeta: ['查看 redo log 进度', { storage: storageLabel }],
    switchover: ['计划内切换到下游', {}],
    backup: [
      '备份',
      {
        storage: storageLabel,
        startKey,
        endKey,
        ratelimit: rateLimitLabels,
        checksum,
        safeInterval: ['安全间隔', '60'],
        gcttl: ['GC TTL', '300'],
      },
    ],
    restore: [
      '从备份恢复',
      { storage: storageLabel, startKey, endKey, ratelimit: rateLimitLabels, checksum },
    ],
    sql: ['发送 SQL', { text: '语句', stream: streamLabels }, '查询'],
    slowView: ['拖慢视图', { view, rowUs: '每行耗时', stream: streamLabels }, '恢复速度'],
    failActor: ['视图故障', { view, stream: streamLabels }],
    failUpload: ['让下一次上传失败', { process: '节点' }],
    unregisterNode: ['注销节点', { process: '节点' }],
    failCommit: ['让流计算的下一次提交失败', { stream: streamLabels }],
    ddl: [
      '变更表结构',
      { op: '变更', table: '表', column: ['列', '无'], default: ['默认值', 'NULL'], to: ['新表名', '无'] },
      '列 索引',
    ],
    setReads: [
      '修改读取方式',
      {
        reader,
        replicaRead: ['读取的副本', '不变'],
        stalenessUs: ['读取多久之前的数据', '不变'],
        bounded: ['有界陈旧读', '不变'],
      },
      '历史读',
    ],
    read: ['读取一条记录', { reader, key, store: ['发往', '按读取策略'] }],
    continueRun: ['继续运行', {}],
    setLoad: ['设置负载', { times: '平时负载的倍数' }, '速率 吞吐 流量 写入'],
    hotRegion: ['制造热点 Region', { region, perSecond: '每秒写入次数', forUs: '持续时间' }, '负载 流量'],
    txnBegin: ['开始事务', { txn: '名称', mode: ['模式', '悲观'], process: ['客户端', 'client-1'] }],
    txnUpdate: [
      '更新账户',
      {
        txn,
        account: '账户',
        rows: ['行数', '1'],
        rowBytes: ['每行字节数', '不填充'],
        to: ['收款账户', '不转账'],
        amount: ['金额', '不转账'],
      },
      '事务 转账 加锁 死锁',
    ],
    txnCommit: ['提交事务', { txn }],
    txnRollback: ['回滚事务', { txn }],
    'partition-az': ['隔离可用区', { az: zoneLabel }, '网络分区'],
    'cut-link': ['网络分区', { ...link }],
    'slow-link': ['拖慢链路', { ...link, addUs: '增加的延迟' }, '网络延迟'],
    'lossy-link': ['链路丢包', { ...link, lossPpm: '丢包率' }, '网络'],
    'slow-disk': ['拖慢磁盘', { process, addUs: '每次写入增加的耗时', io: ioLabel }, '延迟 慢盘'],
    'stall-disk': ['让磁盘卡住', { process, io: ioLabel }],
    'clock-skew': [
      '时钟偏移',
      { process: '进程', offsetUs: '拨快（负数为拨慢）', driftPpm: '漂移（ppm）' },
      '漂移 偏差 时间',
    ],
    'stall-lane': ['让 store 的工作线程卡住', { process: store, lane: '工作线程', region }],
    'lying-disk': ['让磁盘谎报 fsync', { process: store }],
    'target-error': [
      '让下游返回错误',
      {
        process: '下游',
        error: '错误',
        on: '受影响的写入',
        percent: '比例（%）',
        aboveBytes: '仅当大于（字节）',
      },
      'sink',
    ],
  },
  choices: {
    on: '开',
    off: '关',
    yes: '是',
    no: '否',
    both: '双向',
    one: '单向',
    log: '仅日志',
    all: '全部',
    rows: '行变更',
    'schema-changes': '表结构变更',
    metadata: '元数据',
    regions: 'Region 数',
    'written-keys': '写入的 key 数',
    undo: '回滚',
    redo: '前滚',
    flashback: '闪回',
    collapse: '每个 key 一次',
    reverse: '从最新的事务开始',
    optimistic: '乐观',
    pessimistic: '悲观',
    addColumn: '增加列',
    dropColumn: '删除列',
    addIndex: '增加索引',
    createTable: '创建表',
    dropTable: '删除表',
    truncateTable: '清空表',
    renameTable: '重命名表',
  },
  notes: {
    'clock-skew': '时间戳的物理部分来自 PD 的时钟，使用 HLC 时也是如此。',
    setLoad: '0 表示停止负载。每秒写入超过约 1,000 次时，页面的播放会慢于实时。',
    hotRegion: '客户端在原有负载之外，持续写入该 Region 开头的少量 key。',
    storeConfig: '修改在重启后仍然有效。未运行的 store 不会收到这次修改。',
    'storeConfig cdc.incremental-scan-concurrency':
      '与 TiKV 一样，已在排队的扫描仍受旧上限约束，只有之后的订阅使用新上限。',
  },
  settings: {
    now: (present) => `当前值 ${present}`,
    except: (present, stores) => `；${stores.join('、')} 上为 ${present}`,
    change: (name) => `修改 ${name} …`,
    vary: (name) => `在“权衡”中调整 ${name}`,
  },
  submit: '执行',
  asText: '命令形式',
  healNow: '立即解除',
  search: '搜索操作和故障',
  byDefault: (words) => `默认：${words}`,
  noChoice: '此刻没有可选项',
  expected: {
    range: (min, max) => `请输入 ${min} 到 ${max} 之间的值。`,
    whole: (min, max) => `请输入 ${min} 到 ${max} 之间的整数。`,
    key: (most) => `请输入由 1 到 ${most} 个 ASCII 字符组成的 key。`,
    text: (most) => `请输入 1 到 ${most} 个字符。`,
    like: (example) => `请输入形如 ${example} 的值。`,
    seconds: '请输入整数秒，至少为 1。',
    choice: '运行到此刻还没有可选的对象。',
  },
};
